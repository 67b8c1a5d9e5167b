//! What goes wrong: with processes, with disks, with Reeve, and by the hands of others.

use reeve::domain::model::{Address, FailoverMethod, Mode};
use reeve::domain::steps::command::Verb;
use reeve_sim::{CallFault, DiskFile, SimOptions};

use crate::engine::logins::Logins;
use crate::run::Run;
use crate::setup::{NAME, outsider};

impl Run<'_> {
    pub fn cause_a_fault(&mut self) {
        self.write_unseen();
        let (members, copies) = (self.members(), self.sim.copies());
        let those = |which: &dyn Fn(&Address) -> bool| -> Vec<Address> {
            members.iter().filter(|node| which(node)).cloned().collect()
        };
        let absent = those(&|node| !copies[node].is_alive || copies[node].is_frozen);
        let primaries = those(&|node| copies[node].follows.is_none());
        let candidates = match self.dice.below(100) {
            0..40 if !absent.is_empty() => return self.return_one_of(&absent),
            0..55 if !primaries.is_empty() => &primaries,
            _ => &members,
        };
        let Some(node) = self.dice.any(candidates) else { return };
        match self.dice.below(20) {
            0..4 => {
                self.note_fault("crash", &node);
                self.sim.kill(&node);
            }
            4..6 => {
                self.note_fault("freeze", &node);
                self.sim.freeze(&node);
            }
            6..11 => self.start_again(&node),
            11 => {
                self.coverage.count("faults", "reeve_dies");
                self.restart_reeve();
            }
            12 | 13 => self.spoil_a_command(),
            14 => self.reuse_a_spare(&members),
            15 if self.setup.mode == Mode::Sentinel => self.trouble_a_sentinel(),
            _ => self.change_by_hand(&members),
        }
    }

    pub fn bring_all_back(&mut self) {
        self.tell("all nodes come back".to_owned());
        self.sim.no_more_faults();
        for node in self.setup.data_nodes().iter().chain(&self.setup.sentinels()) {
            self.thaw(node);
            if self.sim.inspect(node).is_some_and(|server| !server.running) {
                self.sim.restart(node);
            }
        }
    }

    /// A command that has waited in the node's socket was judged when it was sent (`docs/losses.md`).
    fn thaw(&mut self, node: &Address) {
        self.catch_up();
        let was_doomed = self.oracle.is_doomed(node);
        self.sim.thaw(node);
        self.catch_up();
        if !was_doomed {
            self.oracle.excuse(node);
        }
    }

    fn note_fault(&mut self, fault: &str, node: &Address) {
        self.coverage.count("faults", fault);
        self.tell(format!("{fault} {node}"));
    }

    fn return_one_of(&mut self, absent: &[Address]) {
        let Some(node) = self.dice.any(absent) else { return };
        if self.sim.copies()[&node].is_frozen {
            self.note_fault("thaw", &node);
            self.thaw(&node);
        } else {
            self.start_again(&node);
        }
    }

    fn start_again(&mut self, node: &Address) {
        // Its replicas see the connection end before another process listens.
        self.sim.kill(node);
        self.sim.advance(25);
        match self.dice.below(10) {
            0..5 => self.note_fault("restart", node),
            5..8 => {
                self.note_fault("restart_without_data", node);
                self.sim.kill_and_remove(node, DiskFile::Snapshot);
                self.sim.kill_and_remove(node, DiskFile::AppendOnly);
            }
            8 => {
                self.note_fault("reinstall", node);
                self.oracle.note_change_by_hand(node);
                return self
                    .sim
                    .add_node(node, &SimOptions { uptime_ms: 0, ..self.setup.options() });
            }
            _ => {
                self.note_fault("stranger_at_its_address", node);
                return self.start_a_stranger(node);
            }
        }
        self.sim.restart(node);
        // Clients are back before Reeve has looked.
        if self.dice.percent(30) {
            self.write_unseen();
        }
    }

    /// It has run for long, as when an address moves, or has just started from a snapshot. One that has started empty
    /// would be the same as a member that has. Reeve cannot tell one with about as many keys either (`docs/losses.md`).
    fn start_a_stranger(&mut self, node: &Address) {
        self.oracle.note_change_by_hand(node);
        self.sim.add_node(node, &SimOptions { uptime_ms: 600_000, ..self.setup.plain_options() });
        let keys = self.dice.one_of([5, self.setup.keys * 3]);
        (0..keys).for_each(|key| self.sim.plant(node, &format!("foreign:{key}")));
        self.tell(format!("  with {keys} keys"));
        if self.dice.percent(50) {
            self.sim.save(node);
            self.sim.restart(node);
        }
        self.oracle.note_foreign_keys(self.sim.copies()[node].memory.clone());
    }

    fn reuse_a_spare(&mut self, members: &[Address]) {
        let mut spares = self.setup.data_nodes();
        spares.retain(|node| !members.contains(node));
        let Some(node) = self.dice.any(&spares) else { return };
        self.note_fault("stranger_at_a_free_address", &node);
        self.start_a_stranger(&node);
    }

    fn spoil_a_command(&mut self) {
        let fault = self.dice.one_of([
            CallFault::DieBefore,
            CallFault::DieAfter,
            CallFault::LoseReply,
            CallFault::Late { after_ms: 1500 },
            CallFault::Freeze,
        ]);
        let later = self.dice.below(10);
        self.coverage.count("faults", "spoiled_command");
        self.tell(format!("{fault:?} is to meet Reeve's command {later} from now"));
        self.sim.fault_at(self.sim.commands() + later, fault);
    }

    fn trouble_a_sentinel(&mut self) {
        let Some(sentinel) = self.dice.any(&self.setup.sentinels()) else { return };
        if self.dice.percent(50) {
            self.note_fault("crash_of_a_sentinel", &sentinel);
            self.sim.kill(&sentinel);
        } else {
            self.by_hand(&sentinel, &Verb::FailOverWatch(NAME.to_owned()));
        }
    }

    fn change_by_hand(&mut self, members: &[Address]) {
        let (Some(node), Some(other)) = (self.dice.any(members), self.dice.any(members)) else {
            return;
        };
        if self.setup.mode == Mode::Cluster {
            use FailoverMethod::{Force, Graceful, Takeover};
            let method = self.dice.one_of([Graceful, Force, Takeover]);
            return self.by_hand(&node, &Verb::Failover(method));
        }
        match self.dice.below(6) {
            0..3 => self.by_hand(&node, &Verb::ReplicaOfNone),

            3 | 4 => self.by_hand(&node, &Verb::ReplicaOf(other)),
            _ => {
                self.note_fault("copy_of_another_deployment", &node);
                self.start_a_stranger(&outsider());
                self.by_hand(&node, &Verb::ReplicaOf(outsider()));
            }
        }
        if self.dice.percent(50) {
            self.by_hand(&node, &Verb::ConfigRewrite);
        }
    }

    fn by_hand(&mut self, node: &Address, verb: &Verb) {
        self.note_fault("by_hand", node);
        self.tell(format!("  {verb:?}"));
        self.oracle.note_change_by_hand(node);
        self.sim.by_hand(&Logins::default().target(node), verb);
    }
}
