//! `timekeeper PROGRAM [ARGUMENTS]` runs a program, and all that it starts, on a clock of their own. While they work,
//! it advances by the processor time that they use; when all their threads sleep, it skips to the next deadline. Real
//! servers then wait out a node timeout in a fraction of a second and do all that they would do in it, and other load
//! on the machine makes them late for nothing.
//!
//! It needs Linux, and programs that ask libc for the time and wait by the functions of `preload.rs`. Timers of the
//! kernel itself, such as those of sockets, keep the machine's time.
#![expect(unsafe_code, reason = "clocks and signals of other processes")]

mod board;
mod threads;

use std::ffi::CString;
use std::fs::{self, File, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::{Child, Command, ExitCode, ExitStatus};
use std::sync::atomic::Ordering::SeqCst;
use std::time::{Duration, Instant};
use std::{env, io, thread};

use self::board::{Board, FILE_SUFFIX, WAKE_SIGNAL, Wait, nanos};
use self::threads::Threads;

const LIBRARY: &str = "libtimekeeper_preload.so";

/// So that what the kernel does a moment later, such as freeing a socket, is not seconds late to the programs.
const LONGEST_SKIP_NANOS: i64 = 100_000_000;
const SHORTEST_REST: Duration = Duration::from_micros(150);
const LONGEST_REST: Duration = Duration::from_millis(3);

fn main() -> io::Result<ExitCode> {
    let folder = env::temp_dir().join(format!("reeve-timekeeper-{}", std::process::id()));
    // A process that had this id may have been killed before it could clean up.
    if folder.exists() {
        fs::remove_dir_all(&folder)?;
    }
    fs::create_dir(&folder)?;
    let status = run(&folder);
    fs::remove_dir_all(&folder)?;
    Ok(if status?.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn run(folder: &Path) -> io::Result<ExitStatus> {
    // PostgreSQL may run as another user, who needs both files.
    fs::set_permissions(folder, Permissions::from_mode(0o711))?;
    let library = folder.join(LIBRARY);
    fs::copy(env::current_exe()?.with_file_name(LIBRARY), &library)?;
    fs::set_permissions(&library, Permissions::from_mode(0o755))?;
    let path = format!("{}{FILE_SUFFIX}", library.display());
    File::create(&path)?.set_len(size_of::<Board>() as u64)?;
    fs::set_permissions(&path, Permissions::from_mode(0o666))?;
    let board = Board::open(&CString::new(path)?).ok_or_else(io::Error::last_os_error)?;
    let monotonic = read_clock(libc::CLOCK_MONOTONIC);
    board.monotonic_nanos.store(monotonic, SeqCst);
    board.realtime_offset_nanos.store(read_clock(libc::CLOCK_REALTIME) - monotonic, SeqCst);

    // SAFETY: it takes no pointers. Orphans stay below this process, and so in view.
    unsafe { libc::prctl(libc::PR_SET_CHILD_SUBREAPER, 1) };
    let threads = Threads::new()?;
    let mut arguments = env::args_os().skip(1);
    let program = arguments.next().ok_or(io::Error::other("usage: timekeeper PROGRAM …"))?;
    let child = Command::new(program).args(arguments).env("LD_PRELOAD", library).spawn()?;
    keep_time(board, threads, child)
}

fn keep_time(board: &Board, mut threads: Threads, mut child: Child) -> io::Result<ExitStatus> {
    let mut last_skip = Instant::now();
    loop {
        if let Some(status) = child.try_wait()? {
            return Ok(status);
        }
        let are_idle = threads.are_idle();
        let now = advance(board, threads.take_work_nanos());
        if are_idle {
            let wakeable = waits(board).filter(|(_, thread, _)| threads.can_wake(thread.abs()));
            let next = wakeable.map(|(_, _, deadline)| deadline - now).min();
            advance(board, next.unwrap_or(i64::MAX).clamp(0, LONGEST_SKIP_NANOS));
            last_skip = Instant::now();
        }
        wake_those_due(board, &threads);
        thread::sleep((last_skip.elapsed() / 2).clamp(SHORTEST_REST, LONGEST_REST));
    }
}

/// Returns the new time.
fn advance(board: &Board, nanos: i64) -> i64 {
    board.monotonic_nanos.fetch_add(nanos, SeqCst) + nanos
}

fn wake_those_due(board: &Board, threads: &Threads) {
    let now = board.monotonic_nanos.load(SeqCst);
    for (wait, thread, _) in waits(board).filter(|(_, _, deadline)| *deadline <= now) {
        if thread < 0 {
            wait.free();
            // This signal would end a stranger that has got the id.
            if threads.knows(-thread) {
                // SAFETY: it takes no pointers.
                unsafe { libc::kill(-thread, libc::SIGALRM) };
            }
            continue;
        }
        // SAFETY: it takes no pointers.
        let has_ended = unsafe { libc::syscall(libc::SYS_tkill, thread, WAKE_SIGNAL) } != 0;
        if has_ended && wait.thread.load(SeqCst) == thread {
            wait.free();
        }
    }
}

/// Each wait with its thread and deadline.
fn waits(board: &Board) -> impl Iterator<Item = (&Wait, i32, i64)> {
    let all = board.waits.iter();
    all.map(|wait| (wait, wait.thread.load(SeqCst), wait.deadline_nanos.load(SeqCst)))
        .filter(|(_, thread, deadline)| *thread != 0 && *deadline != 0)
}

/// Zero for the clock of a process that has ended.
fn read_clock(clock: libc::clockid_t) -> i64 {
    let mut time = libc::timespec { tv_sec: 0, tv_nsec: 0 };
    // SAFETY: it writes one `timespec`.
    unsafe { libc::clock_gettime(clock, &raw mut time) };
    nanos(time)
}
