//! So many Sentinels are missing that those that are left could not agree on a failover: when the primary
//! fails, nobody takes over.

use crate::diagnosis::common::outdated_sentinels::{before_restarts, forget_former_members};
use crate::diagnosis::prelude::*;
use crate::model::spec::Spec;
use crate::observed::nodes::condition::Condition;
use crate::observed::sentinels::SentinelGroup;
use crate::observed::sentinels::instructions::HOW_TO_RENAME;
use crate::observed::sentinels::sentinel_report::WatchedPrimary;

const START: &str = "Start the missing Sentinels again, or open the way between them. Until then a person has to force a failover.";

/// If no Sentinel answers, they may be unreachable only for Reeve, unless their ports are
/// closed or their certificates have expired.
pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let Spec::Sentinel(spec) = &evidence.wanted.spec else { return Some(vec![]) };
    let sentinels = evidence.wanted.layout.sentinels().iter();
    let watches: Vec<(&Address, &WatchedPrimary)> =
        sentinels.filter_map(|s| Some((s, evidence.seen.watch(s, &spec.master_name)?))).collect();
    let all = evidence.wanted.layout.sentinels();
    let is_gone = |s: &&Address| matches!(Condition::of(s, evidence.seen), Condition::Gone(_));
    let Some((first, watch)) = watches.first() else {
        // A running plan may be about to send them `SENTINEL MONITOR`.
        let group = SentinelGroup::of(evidence.wanted).filter(|_| !evidence.plan_running);
        if group.is_some_and(|group| group.majority_lacks_name(evidence.seen)) {
            return Some(vec![none_watches(evidence, &spec.master_name)]);
        }
        let gone = all.iter().filter(is_gone).count();
        if gone * 2 > all.len() {
            return Some(vec![none_runs(evidence, gone, all.len())]);
        }
        let silences = all.iter().filter_map(|s| evidence.seen.sighting(s).silence());
        let expired = silences.filter(|silence| silence.has_expired_certificate()).count();
        if (gone + expired) * 2 > all.len() {
            return Some(vec![none_is_trusted(evidence, expired, all.len())]);
        }
        // They run, and `unreachable_node` says why Reeve cannot read them.
        let locked = all.iter().filter(|s| evidence.seen.sighting(s).refuses_login()).count();
        return (locked * 2 > all.len()).then(Vec::new);
    };
    let lacks = watches.iter().all(|(_, watch)| watch.no_quorum.is_some());
    let needed = usize::from(watch.quorum).max(all.len() / 2 + 1);
    // The others may know a Sentinel by another address, and still hear it.
    let missed = SentinelGroup::of(evidence.wanted)?.dead(evidence.seen);
    let gone = missed.iter().filter(is_gone).count();
    // One that has lost the name still answers its peers' pings, so they count on its vote. One that a plan has yet
    // to add has no name either.
    let is_blank = |s: &&Address| {
        evidence.seen.report(s).is_some() && evidence.seen.watch(s, &spec.master_name).is_none()
    };
    let blank: Vec<&Address> = all.iter().filter(is_blank).collect();
    if !evidence.plan_active && !blank.is_empty() && all.len() - gone - blank.len() < needed {
        return Some(vec![too_few_watch(evidence, &spec.master_name, &blank, needed)]);
    }
    // A Sentinel considers its peers down only after `down-after-milliseconds`, and a restart
    // resets that timer.
    let why = match watch.no_quorum.as_ref().filter(|_| lacks) {
        Some(said) => Some((format!("{first} reaches too few of the others to agree"), Some(said))),
        None => (gone > 0 && all.len() - gone < needed)
            .then(|| (format!("it takes {needed} to agree"), None)),
    };
    let answering = watches.len();
    let finding = |(why, said): (String, Option<&String>)| Finding {
        severity: Severity::Critical,
        title: match answering * 2 <= all.len() {
            true => "The Sentinels have lost their majority".to_owned(),
            false => "The Sentinels could not agree on a failover".to_owned(),
        },
        detail: format!(
            "{answering} of {} Sentinels answer, and {why}. Nobody takes over from a primary that fails",
            all.len()
        ),
        evidence: json!({ "answering": answering, "sentinels": all.len(), "said": said }),
        subject: Subject::default(),
        remedy: remedy(evidence, answering),
    };
    Some(why.map(finding).into_iter().collect())
}

fn watch_again(evidence: &Evidence<'_>) -> Remedy {
    if let Some(group) = SentinelGroup::of(evidence.wanted)
        && let Some((sentinel, name)) = group.other_names(evidence.seen).first()
    {
        return remedy![
            "{sentinel} watches these nodes as `{name}`. To keep that name, {HOW_TO_RENAME}.",
            "Otherwise remove it from each Sentinel (SENTINEL REMOVE), and then ask for repair." => ask("repair"),
        ];
    }
    match evidence.with_primary().next() {
        Some(_) => remedy!["This plan has them watch it." => plan("repair")],
        None => Remedy::by_hand("See first that there is a primary, as `no_primary` says."),
    }
}

fn too_few_watch(
    evidence: &Evidence<'_>,
    name: &str,
    blank: &[&Address],
    needed: usize,
) -> Finding {
    let all = evidence.wanted.layout.sentinels();
    let watching = all.iter().filter(|s| evidence.seen.watch(s, name).is_some()).count();
    Finding {
        severity: Severity::Critical,
        title: format!("Too few Sentinels watch `{name}`"),
        detail: format!(
            "It takes {needed} to agree on a failover, and only {watching} of {} can: the name is unknown on {}, as after a start from blank files. Nobody takes over from a primary that fails",
            all.len(),
            names(blank.iter().copied())
        ),
        evidence: json!({ "answering": watching, "sentinels": all.len(), "not_watching": blank }),
        subject: Subject::default(),
        remedy: watch_again(evidence),
    }
}

fn none_watches(evidence: &Evidence<'_>, name: &str) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: format!("No Sentinel watches `{name}`"),
        detail: "The Sentinels that answer do not know this name, as after a start from blank files. Nobody takes over from a primary that fails, and clients that ask Sentinels for it find nobody".to_owned(),
        evidence: json!({ "answering": 0, "sentinels": evidence.wanted.layout.sentinels().len() }),
        subject: Subject::default(),
        remedy: watch_again(evidence),
    }
}

fn none_runs(evidence: &Evidence<'_>, gone: usize, all: usize) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: "The Sentinels have lost their majority: none is left".to_owned(),
        detail: format!(
            "{gone} of {all} Sentinels do not run, and no other one answers. Nobody takes over from a primary that fails, and clients that ask Sentinels for it find nobody"
        ),
        evidence: json!({ "answering": 0, "sentinels": all }),
        subject: Subject::default(),
        remedy: start(evidence, "Start the Sentinels again: Reeve's own failovers need one too."),
    }
}

fn none_is_trusted(evidence: &Evidence<'_>, expired: usize, all: usize) -> Finding {
    Finding {
        severity: Severity::Critical,
        title: "The certificates of the Sentinels have expired".to_owned(),
        detail: format!(
            "{expired} of {all} Sentinels have an expired certificate, and no other one answers. Clients that check it cannot ask for the primary, and the Sentinels cannot agree on a failover once they reconnect to each other"
        ),
        evidence: json!({ "answering": 0, "sentinels": all, "expired": expired }),
        subject: Subject::default(),
        remedy: start(evidence, "Renew their certificates, and restart them one by one."),
    }
}

/// The advice to start Sentinels. If there is no primary, they promote a replica at once, even if
/// another node has more data.
fn start(evidence: &Evidence<'_>, how: &str) -> Remedy {
    let first = match evidence.with_primary().next() {
        Some(_) => forget_former_members(evidence),
        None => Some(remedy![
            "Read `no_primary` first: the Sentinels promote a replica as soon as they agree, and the others lose what it lacks."
        ]),
    };
    before_restarts(evidence).unwrap_or_else(|| Remedy::by_hand(how).only_after(first))
}

/// A repair, which needs a primary. `does` follows the words "this plan".
fn by_repair(why: &str, does: &str, evidence: &Evidence<'_>) -> Remedy {
    match evidence.with_primary().next() {
        Some(_) => remedy!["{why}: this plan {does}." => plan("repair")],
        None => remedy![
            "{why}. See first that there is a primary, as `no_primary` says.",
            "Then ask for repair, which {does}." => ask("repair"),
        ],
    }
}

fn forget_ghosts(evidence: &Evidence<'_>) -> Remedy {
    by_repair("The Sentinels still count others that are gone", "has them forget those", evidence)
}

/// Advises starting Sentinels only if the others are too few without them.
fn remedy(evidence: &Evidence<'_>, answering: usize) -> Remedy {
    let seen = evidence.seen;
    for sentinel in evidence.wanted.layout.sentinels() {
        if let Condition::Refuses(silence) = Condition::of(sentinel, seen) {
            let error = silence.answer();
            return remedy![
                "{sentinel} runs, and answers with an error ({error}), probably to the other Sentinels too: see its finding `unreachable_node`.",
            ];
        }
    }
    let Some(group) = SentinelGroup::of(evidence.wanted) else { return start(evidence, START) };
    let primary = group.believed(seen).map(|(primary, _)| primary);
    if let Some(why) = primary.and_then(|primary| group.may_have_elected_unseen(primary, seen)) {
        return start(evidence, START) + remedy!["{why}."];
    }
    let counts_ghosts = group.sentinels.iter().any(|s| !group.ghosts(s, seen).sentinels.is_empty());
    if answering < group.sentinels.len() {
        let would_agree = answering * 2 > group.sentinels.len()
            && group.watches(seen).all(|watch| usize::from(watch.quorum) <= answering);
        return match would_agree && counts_ghosts && evidence.with_primary().next().is_some() {
            true => forget_ghosts(evidence),
            false => start(evidence, START),
        };
    }
    if let Some((sentinel, twin)) = group.with_same_id(seen) {
        return remedy![
            "{sentinel} has the same id as {twin}, so they count as one. Stop {sentinel}, take the line `sentinel myid` out of its sentinel.conf, and start it again.",
        ];
    }
    if counts_ghosts {
        return forget_ghosts(evidence);
    }
    if let Some(watch) = group.watches(seen).find(|watch| usize::from(watch.quorum) > answering) {
        let why = format!("Their quorum is {}, and there are only {answering}", watch.quorum);
        return match evidence.with_primary().next() {
            Some(_) if group.may_be_incomplete(seen) => remedy![
                "{why}. Look for more: a Sentinel that cannot log in to the primary is unknown to the others, and would miss a failover.",
                "If you find any, delete the topology, which changes no node, and adopt it with each Sentinel as a seed.",
                "Only otherwise ask for repair, which lowers the quorum." => ask("repair"),
            ],
            _ => by_repair(&why, "sets that of the spec", evidence),
        };
    }
    let why =
        |s: &Address| Some(Remedy::by_hand(format!("{s} {}.", group.why_cannot_agree(s, seen)?)));
    remedy![
        "See that the Sentinels can log in to the primary (`auth-pass`, which a repair sets), and may use its channel __sentinel__:hello (`ACL LOG`).",
        "See that they reach each other at the addresses that they announce (`announce-ip`, `announce-port`, `protected-mode`), and can log in there (`sentinel-user`, `sentinel-pass`).",
    ].only_after(group.sentinels.iter().find_map(why))
}
