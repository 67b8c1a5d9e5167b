// Names for the API's types, which are generated from openapi/reeve.json. Only the type checker reads this file.
import type { components } from "reeve-api";

type Schemas = components["schemas"];

declare global {
  type Advice = Schemas["Advice"];
  type Backup = Schemas["Backup"];
  type KeyReport = Schemas["KeyReport"];
  type Recovery = Schemas["Recovery"];
  type DrillRecord = Schemas["DrillRecord"];
  type FleetFinding = Schemas["FleetFinding"];
  type RemedyAction = Schemas["RemedyAction"];
  type Glance = Schemas["Glance"];
  type Hazard = Schemas["Hazard"];
  /** The browser has a `History` of its own. */
  type NodesOverTime = Schemas["History"];
  type Incident = Schemas["Incident"];
  type LayoutShard = Schemas["LayoutShard"];
  type Me = Schemas["Me"];
  type NewRollout = Schemas["NewRollout"];
  type NodeHistory = Schemas["NodeHistory"];
  type Observation = Schemas["Observation"];
  type Plan = Schemas["Plan"];
  type Pool = Schemas["Pool"];
  type Preview = Schemas["Preview"];
  type Problem = Schemas["Problem"];
  type Rollout = Schemas["Rollout"];
  type RolloutPreview = Schemas["RolloutPreview"];
  type RolloutTopology = Schemas["RolloutTopology"];
  type ShardSlots = Schemas["ShardSlots"];
  type Step = Schemas["Step"];
  type Survivability = Schemas["Survivability"];
  type Topology = Schemas["Topology"];
  type TopologyVersion = Schemas["TopologyVersion"];
  type WhatIfOutcome = Schemas["WhatIfOutcome"];
  /** The shape of its data goes with its type. */
  type ReeveEvent = Omit<Schemas["Event"], "data"> & { data: any };
}
