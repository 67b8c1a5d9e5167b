//! Connections that are handed over as plain sockets, for snapshots, the replication stream and restores.

use tokio::time::timeout;

use super::allowed_ranges::AllowedRanges;
use super::connection::{ask_one, log_in};
use super::errors::{NoAnswer, describe_io, silent, unreachable};
use super::timeouts::Timeouts;
use super::wire::Wire;
use super::{fence, renamed, tls};
use crate::{FleetError, Socket, Target};

/// Under a lease, the connection is named after that, so that the next holder closes it.
pub(super) async fn open(
    target: &Target,
    allowed: &AllowedRanges,
    times: &Timeouts,
) -> Result<Box<dyn Socket>, FleetError> {
    let opening = async {
        let login = target.login.as_deref();
        let (stream, address) =
            allowed.connect(&target.address, target.address.port(), login).await?;
        let mut socket = tls::start(target, address, stream).await?.stream;
        let failed = |error| unreachable(target, NoAnswer::Broken(describe_io(error)));
        let wire = Wire::new(&mut socket);
        log_in(&wire, target, address.ip(), failed).await?;
        if let Some(lease) = target.fence {
            let name = redis::cmd("CLIENT").arg("SETNAME").arg(fence::name(lease)).to_owned();
            ask_one(&wire, &renamed::command(&name, login)).await.map_err(failed)?;
        }
        drop(wire);
        Ok(socket)
    };
    timeout(times.connect, opening)
        .await
        .map_err(|_| silent(target, &NoAnswer::TimedOut(times.connect)))?
}
