//! Each test runs itself once more, under the timekeeper.
#![expect(clippy::unwrap_used, reason = "a test that cannot go on should say where")]

use std::io::{Read, Write};
use std::os::unix::net::UnixStream;
use std::process::Command;
use std::sync::mpsc;
use std::time::{Duration, Instant};
use std::{env, thread};

/// Whether this is the run under the timekeeper. If it is not, that run has passed.
fn is_kept(test: &str) -> bool {
    if env::var_os("LD_PRELOAD").is_some() {
        return true;
    }
    let this = env::current_exe().unwrap();
    let timekeeper = this.parent().unwrap().with_file_name("examples").join("timekeeper");
    let run = Command::new(timekeeper).arg(this).args(["--exact", test]).output().unwrap();
    let said = String::from_utf8_lossy(&run.stdout);
    assert!(run.status.success() && said.contains("1 passed"), "{said}");
    false
}

/// In the machine's time, the runner would end this test long before.
#[test]
fn waits_of_minutes_end_in_their_order_across_processes() {
    if !is_kept("waits_of_minutes_end_in_their_order_across_processes") {
        return;
    }
    let began = Instant::now();
    let (done, results) = mpsc::channel();
    let also_done = done.clone();
    thread::spawn(move || {
        assert!(Command::new("sleep").arg("200").status().unwrap().success());
        done.send("process").unwrap();
    });
    thread::spawn(move || {
        thread::sleep(Duration::from_secs(199));
        also_done.send("thread").unwrap();
    });
    assert!(results.recv_timeout(Duration::from_secs(198)).is_err());
    assert_eq!(results.iter().collect::<Vec<_>>(), ["thread", "process"]);
    assert_eq!(began.elapsed().as_secs(), 200);
}

#[test]
fn no_time_is_skipped_while_an_answer_is_on_its_way() {
    if !is_kept("no_time_is_skipped_while_an_answer_is_on_its_way") {
        return;
    }
    let (mut asker, mut answerer) = UnixStream::pair().unwrap();
    thread::spawn(move || {
        let mut byte = [0];
        while answerer.read_exact(&mut byte).is_ok() {
            answerer.write_all(&byte).unwrap();
        }
    });
    for _ in 0..20_000 {
        let asked = Instant::now();
        asker.write_all(&[1]).unwrap();
        asker.read_exact(&mut [0]).unwrap();
        // With no deadline anywhere, a skip is a tenth of a second.
        assert!(asked.elapsed() < Duration::from_millis(100));
    }
}

#[test]
fn a_failure_stays_a_failure() {
    let examples = env::current_exe().unwrap().parent().unwrap().with_file_name("examples");
    assert!(!Command::new(examples.join("timekeeper")).arg("false").status().unwrap().success());
}
