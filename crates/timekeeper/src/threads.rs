//! The threads below this process: whether all of them sleep, and how much they have worked.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::os::unix::fs::FileExt;

use crate::read_clock;

pub struct Threads {
    /// `/proc/loadavg`, which ends with the newest process or thread of the machine.
    load: File,
    /// That id when the threads were last known to be complete.
    complete_up_to: Vec<u8>,
    /// For each process, the clock of the processor time that it has used, and its last reading.
    work_clocks: BTreeMap<libc::clockid_t, i64>,
    /// The processor time that was read and not yet taken.
    work_nanos: i64,
    by_id: BTreeMap<i32, Thread>,
    /// It is likely to be busy still, which saves asking the others.
    last_busy: i32,
}

struct Thread {
    stat: File,
    /// Neither stopped nor ended, at the last look.
    can_wake: bool,
}

impl Thread {
    fn is_busy(&mut self) -> bool {
        let mut start = [0; 40];
        let length = self.stat.read_at(&mut start, 0).unwrap_or(0);
        // `1234 (name) S …`, where the name may have brackets too.
        let name_end = start[..length].iter().rposition(|byte| *byte == b')');
        let state = name_end.and_then(|at| start.get(at + 2));
        self.can_wake = state == Some(&b'S');
        matches!(state, Some(b'R' | b'D'))
    }
}

impl Threads {
    pub fn new() -> std::io::Result<Self> {
        // Without these lists, programs that work would be taken for absent.
        File::open("/proc/thread-self/children")?;
        let load = File::open("/proc/loadavg")?;
        let (work_clocks, by_id) = (BTreeMap::new(), BTreeMap::new());
        Ok(Self { load, complete_up_to: vec![], work_clocks, work_nanos: 0, by_id, last_busy: 0 })
    }

    /// Whoever writes to a socket or pipe makes its reader runnable at once. So if no thread is runnable, and none has
    /// run while the others were looked at, nothing more happens until a time limit ends.
    pub fn are_idle(&mut self) -> bool {
        self.have_worked();
        if self.by_id.get_mut(&self.last_busy).is_some_and(Thread::is_busy) {
            return false;
        }
        let mut threads = self.by_id.iter_mut();
        if let Some(busy) = threads.find_map(|(id, thread)| thread.is_busy().then_some(*id)) {
            self.last_busy = busy;
            return false;
        }
        let newest = self.newest_id();
        if (newest != self.complete_up_to && self.finds_others()) || self.have_worked() {
            return false;
        }
        self.complete_up_to = newest;
        true
    }

    /// Whether the thread was below this process at the last look, and is there still.
    pub fn knows(&self, thread: i32) -> bool {
        self.by_id.get(&thread).is_some_and(|thread| thread.stat.read_at(&mut [0], 0).is_ok())
    }

    pub fn can_wake(&self, thread: i32) -> bool {
        self.by_id.get(&thread).is_some_and(|thread| thread.can_wake)
    }

    /// The processor time used since the last call, as far as [`Self::are_idle`] has seen it.
    pub fn take_work_nanos(&mut self) -> i64 {
        std::mem::take(&mut self.work_nanos)
    }

    /// Whether any process has run, or ended, since the last call.
    fn have_worked(&mut self) -> bool {
        let mut has_changed = false;
        for (clock, last) in &mut self.work_clocks {
            let used = read_clock(*clock);
            has_changed |= used != *last;
            self.work_nanos += (used - std::mem::replace(last, used)).max(0);
        }
        has_changed
    }

    fn newest_id(&self) -> Vec<u8> {
        let mut line = [0; 64];
        let length = self.load.read_at(&mut line, 0).unwrap_or(0);
        line[..length].rsplit(|byte| *byte == b' ').next().unwrap_or_default().to_vec()
    }

    /// Lists the threads anew. Returns whether they differ from the known ones.
    fn finds_others(&mut self) -> bool {
        let mut known = std::mem::take(&mut self.by_id);
        let mut has_new = false;
        let known_clocks = std::mem::take(&mut self.work_clocks);
        let mut processes = ids_in("/proc/thread-self/children");
        while let Some(process) = processes.pop() {
            let mut clock = 0;
            // SAFETY: it writes one clock id.
            if unsafe { libc::clock_getcpuclockid(process, &raw mut clock) } == 0 {
                self.work_clocks.insert(clock, known_clocks.get(&clock).copied().unwrap_or(0));
            }
            let tasks = fs::read_dir(format!("/proc/{process}/task")).into_iter().flatten();
            for id in tasks.flatten().filter_map(|task| task.file_name().to_str()?.parse().ok()) {
                let folder = format!("/proc/{process}/task/{id}");
                processes.extend(ids_in(&format!("{folder}/children")));
                let thread = known.remove(&id).or_else(|| {
                    has_new = true;
                    let stat = File::open(format!("{folder}/stat")).ok()?;
                    Some(Thread { stat, can_wake: false })
                });
                self.by_id.extend(thread.map(|thread| (id, thread)));
            }
        }
        has_new || !known.is_empty()
    }
}

fn ids_in(file: &str) -> Vec<i32> {
    let text = fs::read_to_string(file).unwrap_or_default();
    text.split_whitespace().filter_map(|id| id.parse().ok()).collect()
}
