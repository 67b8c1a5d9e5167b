//! Which replica may take over from a primary, and which is best. Each is assessed once, as a list of defects; one table
//! says what each defect means for a graceful, a forced and an automatic failover.

pub mod assessment;
pub mod choice;
pub mod defect;
mod wording;
