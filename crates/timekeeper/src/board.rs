//! What the timekeeper and the programs that it keeps share in memory.

use std::ffi::{CStr, c_int};
use std::ptr::null_mut;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicI32, AtomicI64};

/// Ends a wait early. It does no harm to a program that does not expect it, and is never queued twice.
pub const WAKE_SIGNAL: c_int = libc::SIGWINCH;

/// The board's file is named as the preloaded library is, with this after it.
pub const FILE_SUFFIX: &str = ".board";

pub const NANOS_PER_SECOND: i64 = 1_000_000_000;

/// Valid when all its bytes are zero, as those of a new file are.
#[repr(C)]
pub struct Board {
    /// The programs' monotonic clock.
    pub monotonic_nanos: AtomicI64,
    /// What makes that the time since 1970.
    pub realtime_offset_nanos: AtomicI64,
    pub waits: [Wait; 1024],
}

/// A thread that waits with a time limit, or the alarm of a process.
#[repr(C)]
pub struct Wait {
    /// Zero if this place is free; for an alarm, the negated id of the process.
    pub thread: AtomicI32,
    /// On the programs' monotonic clock; zero until it is filled in.
    pub deadline_nanos: AtomicI64,
}

impl Wait {
    pub fn free(&self) {
        self.deadline_nanos.store(0, SeqCst);
        self.thread.store(0, SeqCst);
    }
}

impl Board {
    /// Maps the file for the rest of the process's life.
    pub fn open(path: &CStr) -> Option<&'static Self> {
        let access = libc::PROT_READ | libc::PROT_WRITE;
        // SAFETY: the timekeeper made the file with this size, it holds only atomics, and it is never unmapped.
        unsafe {
            let file = libc::open(path.as_ptr(), libc::O_RDWR);
            let board =
                libc::mmap(null_mut(), size_of::<Self>(), access, libc::MAP_SHARED, file, 0);
            libc::close(file);
            (board != libc::MAP_FAILED).then(|| &*board.cast())
        }
    }
}

pub fn nanos(time: libc::timespec) -> i64 {
    time.tv_sec.saturating_mul(NANOS_PER_SECOND).saturating_add(time.tv_nsec)
}
