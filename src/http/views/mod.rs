//! How plans and topologies are shown, wherever an answer has them. What only one resource shows is
//! in the file of its routes.

pub mod backup;
pub mod plan;
pub mod preview;
pub mod rollout;
pub mod source;
pub mod topology;
