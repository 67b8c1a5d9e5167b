//! The plans that the benchmark times can be worked out to their end.

#[path = "../../src/bin/reeve-bench/large_plans.rs"]
mod large_plans;

#[test]
fn each_plan_for_two_hundred_nodes_comes_to_its_end() {
    for (kind, plan) in large_plans::all(200).unwrap() {
        let steps = plan().unwrap_or_else(|refusal| panic!("{kind}: {refusal:?}"));
        let restarts = steps.iter().filter(|it| it.step.kind() == "restart_node").count();
        assert_eq!(restarts, if kind == "rolling_restart" { 200 } else { 0 }, "{kind}");
        println!("{kind}: {} steps", steps.len());
    }
}
