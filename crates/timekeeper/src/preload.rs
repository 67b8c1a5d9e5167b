//! The library that the timekeeper preloads into each program. Its functions take the place of libc's: those that
//! tell the time read it off the board, and those that wait put their deadline there.
#![expect(unsafe_code, reason = "these are functions of libc, under their contracts")]

mod board;

use std::cell::Cell;
use std::ffi::{CStr, CString, c_char, c_int, c_long, c_uint, c_void};
use std::mem::{transmute, zeroed};
use std::ptr::{null, null_mut};
use std::sync::OnceLock;
use std::sync::atomic::Ordering::SeqCst;

use libc::{CLOCK_MONOTONIC, CLOCK_REALTIME, clockid_t, sigset_t, timespec};

use self::board::{Board, FILE_SUFFIX, NANOS_PER_SECOND, WAKE_SIGNAL, Wait, nanos};

const NANOS_PER_MILLI: i64 = 1_000_000;
/// Each reading moves the clock on by PostgreSQL's resolution, so that what happens later is stamped later.
const NANOS_PER_READING: i64 = 1000;

type SystemCall = unsafe extern "C" fn(c_long, ...) -> c_long;

static BOARD: OnceLock<&Board> = OnceLock::new();
static LIBC_SYSCALL: OnceLock<SystemCall> = OnceLock::new();

thread_local! {
    static WAS_WOKEN: Cell<bool> = const { Cell::new(false) };
}

#[used]
#[unsafe(link_section = ".init_array")]
static ON_LOAD: extern "C" fn() = join;

extern "C" fn join() {
    extern "C" fn note_waking(_: c_int) {
        WAS_WOKEN.set(true);
    }
    let path = std::env::var("LD_PRELOAD").unwrap_or_default() + FILE_SUFFIX;
    let Some(board) = CString::new(path).ok().and_then(|path| Board::open(&path)) else { return };
    BOARD.get_or_init(|| board);
    unsafe { libc::signal(WAKE_SIGNAL, note_waking as *const () as libc::sighandler_t) };
}

fn libc_syscall() -> SystemCall {
    *LIBC_SYSCALL.get_or_init(|| unsafe {
        transmute::<*mut c_void, SystemCall>(libc::dlsym(libc::RTLD_NEXT, c"syscall".as_ptr()))
    })
}

fn as_timespec(nanos: i64) -> timespec {
    timespec { tv_sec: nanos / NANOS_PER_SECOND, tv_nsec: nanos % NANOS_PER_SECOND }
}

fn now(clock: clockid_t) -> i64 {
    let mut time = as_timespec(0);
    unsafe { clock_gettime(clock, &raw mut time) };
    nanos(time)
}

fn errno() -> c_int {
    unsafe { *libc::__errno_location() }
}

fn places() -> impl Iterator<Item = &'static Wait> {
    BOARD.get().into_iter().flat_map(|board| &board.waits)
}

fn put_on_board(thread: c_int, deadline_nanos: i64) -> &'static Wait {
    let place = places().find(|it| it.thread.compare_exchange(0, thread, SeqCst, SeqCst).is_ok());
    let place = place.expect("the timekeeper's board is missing or full");
    place.deadline_nanos.store(deadline_nanos, SeqCst);
    place
}

/// Calls `wait`, which has no time limit, with a signal mask that lets the timekeeper end it. `None` if the time ran
/// out. Outside of waits that signal is blocked, so that it interrupts nothing else.
fn wait_on_board(timeout_nanos: i64, wait: impl Fn(&sigset_t) -> c_long) -> Option<c_long> {
    let deadline = now(CLOCK_MONOTONIC).saturating_add(timeout_nanos);
    let (mut wake, mut mask): (sigset_t, sigset_t) = unsafe { (zeroed(), zeroed()) };
    let thread = unsafe {
        libc::sigaddset(&raw mut wake, WAKE_SIGNAL);
        libc::pthread_sigmask(libc::SIG_BLOCK, &raw const wake, &raw mut mask);
        libc::sigdelset(&raw mut mask, WAKE_SIGNAL);
        libc::gettid()
    };
    let place = put_on_board(thread, deadline);
    let result = loop {
        WAS_WOKEN.set(false);
        let result = wait(&mask);
        if result != -1 || errno() != libc::EINTR || !WAS_WOKEN.get() {
            break Some(result);
        }
        if now(CLOCK_MONOTONIC) >= deadline {
            break None;
        }
    };
    place.free();
    result
}

/// Returns what is left of the time if a signal ended the sleep.
fn sleep_for(duration_nanos: i64) -> Option<i64> {
    let deadline = now(CLOCK_MONOTONIC).saturating_add(duration_nanos);
    let ended =
        wait_on_board(duration_nanos.max(0), |mask| unsafe { libc::sigsuspend(mask).into() });
    (ended == Some(-1)).then(|| (deadline - now(CLOCK_MONOTONIC)).max(0))
}

#[unsafe(no_mangle)]
unsafe extern "C" fn clock_gettime(clock: clockid_t, time: *mut timespec) -> c_int {
    let counts_work = clock < 0
        || [libc::CLOCK_PROCESS_CPUTIME_ID, libc::CLOCK_THREAD_CPUTIME_ID].contains(&clock);
    // Allocators ask before this library has joined.
    let Some(board) = BOARD.get().filter(|_| !counts_work) else {
        return unsafe { libc_syscall()(libc::SYS_clock_gettime, clock, time) as c_int };
    };
    let mut now = board.monotonic_nanos.fetch_add(NANOS_PER_READING, SeqCst);
    if [CLOCK_REALTIME, libc::CLOCK_REALTIME_COARSE].contains(&clock) {
        now += board.realtime_offset_nanos.load(SeqCst);
    }
    unsafe { *time = as_timespec(now) };
    0
}

#[unsafe(no_mangle)]
extern "C" fn gettimeofday(
    time: Option<&mut libc::timeval>,
    zone: Option<&mut [c_int; 2]>,
) -> c_int {
    let timespec { tv_sec, tv_nsec } = as_timespec(now(CLOCK_REALTIME));
    if let Some(time) = time {
        *time = libc::timeval { tv_sec, tv_usec: tv_nsec / 1000 };
    }
    if let Some(zone) = zone {
        *zone = [0; 2];
    }
    0
}

#[unsafe(no_mangle)]
extern "C" fn time(also_here: Option<&mut libc::time_t>) -> libc::time_t {
    let seconds = now(CLOCK_REALTIME) / NANOS_PER_SECOND;
    if let Some(also_here) = also_here {
        *also_here = seconds;
    }
    seconds
}

#[unsafe(no_mangle)]
unsafe extern "C" fn epoll_wait(
    epoll: c_int,
    events: *mut libc::epoll_event,
    most: c_int,
    timeout_ms: c_int,
) -> c_int {
    if timeout_ms <= 0 {
        return unsafe { libc::epoll_pwait(epoll, events, most, timeout_ms, null()) };
    }
    let ready = wait_on_board(i64::from(timeout_ms) * NANOS_PER_MILLI, |mask| unsafe {
        libc::epoll_pwait(epoll, events, most, -1, mask).into()
    });
    ready.unwrap_or(0) as c_int
}

#[unsafe(no_mangle)]
unsafe extern "C" fn poll(
    files: *mut libc::pollfd,
    count: libc::nfds_t,
    timeout_ms: c_int,
) -> c_int {
    if timeout_ms <= 0 {
        let at_once = as_timespec(0);
        let limit = if timeout_ms == 0 { &raw const at_once } else { null() };
        return unsafe { libc::ppoll(files, count, limit, null()) };
    }
    let ready = wait_on_board(i64::from(timeout_ms) * NANOS_PER_MILLI, |mask| unsafe {
        libc::ppoll(files, count, null(), mask).into()
    });
    ready.unwrap_or(0) as c_int
}

#[unsafe(no_mangle)]
unsafe extern "C" fn clock_nanosleep(
    clock: clockid_t,
    flags: c_int,
    time: *const timespec,
    rest: *mut timespec,
) -> c_int {
    let from = if flags & libc::TIMER_ABSTIME == 0 { 0 } else { now(clock) };
    let Some(left) = sleep_for(nanos(unsafe { *time }) - from) else { return 0 };
    if from == 0 && !rest.is_null() {
        unsafe { *rest = as_timespec(left) };
    }
    libc::EINTR
}

#[unsafe(no_mangle)]
unsafe extern "C" fn nanosleep(time: *const timespec, rest: *mut timespec) -> c_int {
    if unsafe { clock_nanosleep(CLOCK_MONOTONIC, 0, time, rest) } == 0 { 0 } else { -1 }
}

#[unsafe(no_mangle)]
extern "C" fn usleep(micros: libc::useconds_t) -> c_int {
    sleep_for(i64::from(micros) * 1000).map_or(0, |_| -1)
}

#[unsafe(no_mangle)]
extern "C" fn sleep(seconds: c_uint) -> c_uint {
    let left = sleep_for(i64::from(seconds) * NANOS_PER_SECOND);
    (left.unwrap_or(0) / NANOS_PER_SECOND) as c_uint
}

/// PostgreSQL's time limits for statements and locks. It sets one alarm at a time, and never asks for the last.
#[unsafe(no_mangle)]
extern "C" fn setitimer(_: c_int, alarm: &libc::itimerval, _: *mut libc::itimerval) -> c_int {
    let own = -unsafe { libc::getpid() };
    places().filter(|place| place.thread.load(SeqCst) == own).for_each(Wait::free);
    let after_nanos = alarm.it_value.tv_sec * NANOS_PER_SECOND + alarm.it_value.tv_usec * 1000;
    if after_nanos > 0 {
        put_on_board(own, now(CLOCK_MONOTONIC) + after_nanos);
    }
    0
}

/// Nagle's algorithm holds data back until a timer of the kernel ends, while both ends seem to have nothing to do.
#[unsafe(no_mangle)]
extern "C" fn socket(family: c_int, kind: c_int, protocol: c_int) -> c_int {
    let [family, kind, protocol] = [family, kind, protocol].map(c_long::from);
    let socket = unsafe { libc_syscall()(libc::SYS_socket, family, kind, protocol) } as c_int;
    if socket >= 0 {
        let on: c_int = 1;
        let (value, size) = ((&raw const on).cast(), size_of_val(&on) as libc::socklen_t);
        // Sockets of other protocols refuse this, and accepted ones inherit it.
        unsafe { libc::setsockopt(socket, libc::IPPROTO_TCP, libc::TCP_NODELAY, value, size) };
    }
    socket
}

/// Valkey reads the processor's own clock, unless it cannot find out in this file whether that is steady.
#[unsafe(no_mangle)]
unsafe extern "C" fn fopen64(path: *const c_char, mode: *const c_char) -> *mut libc::FILE {
    if unsafe { CStr::from_ptr(path) } == c"/proc/cpuinfo" {
        return null_mut();
    }
    unsafe { libc::fopen(path, mode) }
}

/// Rust's condition variables, channels and parked threads wait by this. Linux passes the arguments of a variadic
/// function as it passes others.
#[unsafe(no_mangle)]
unsafe extern "C" fn syscall(
    number: c_long,
    word: c_long,
    operation: c_long,
    expected: c_long,
    time: *const timespec,
    other_word: c_long,
    bits: c_long,
) -> c_long {
    let call = |time: *const timespec| unsafe {
        libc_syscall()(number, word, operation, expected, time, other_word, bits)
    };
    let command = operation as c_int & libc::FUTEX_CMD_MASK;
    let waits = [libc::FUTEX_WAIT, libc::FUTEX_WAIT_BITSET].contains(&command);
    if number != libc::SYS_futex || !waits || time.is_null() {
        return call(time);
    }
    // One command takes a duration, the other a deadline.
    let is_realtime = operation as c_int & libc::FUTEX_CLOCK_REALTIME != 0;
    let clock = if is_realtime { CLOCK_REALTIME } else { CLOCK_MONOTONIC };
    let from = if command == libc::FUTEX_WAIT { 0 } else { now(clock) };
    let ended = wait_on_board((nanos(unsafe { *time }) - from).max(0), |mask| unsafe {
        // A signal that comes between these two calls is lost, and the timekeeper sends another.
        let mut before: sigset_t = zeroed();
        libc::pthread_sigmask(libc::SIG_SETMASK, mask, &raw mut before);
        // Without a limit, the kernel would go on waiting after the signal.
        let result = call(&as_timespec(i64::MAX));
        libc::pthread_sigmask(libc::SIG_SETMASK, &raw const before, null_mut());
        result
    });
    ended.unwrap_or_else(|| {
        unsafe { *libc::__errno_location() = libc::ETIMEDOUT };
        -1
    })
}
