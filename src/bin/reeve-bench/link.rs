//! A slow link, which needs neither root nor a module of the kernel: a node is announced
//! at another address of this machine, from which all bytes are passed on a little later.

use std::io::{self, Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::mpsc;
use std::thread::{sleep, spawn};
use std::time::{Duration, Instant};

pub const FAR: &str = "127.0.0.2";
const NEAR: &str = "127.0.0.1";

/// Where the judge and the client reach a node, which are not behind the link.
pub fn near(address: &str) -> String {
    address.replace(FAR, NEAR)
}

/// Passes on what comes to a port of the far address, for as long as the process runs.
pub fn open(port: u16, round_trip: Duration) -> io::Result<()> {
    let listener = TcpListener::bind((FAR, port))?;
    // Who cannot be connected sees the end of the connection.
    spawn(move || {
        listener.incoming().flatten().for_each(|far| drop(connect(far, port, round_trip / 2)))
    });
    Ok(())
}

fn connect(far: TcpStream, port: u16, delay: Duration) -> io::Result<()> {
    let near = TcpStream::connect((NEAR, port))?;
    pass_on(far.try_clone()?, near.try_clone()?, delay)?;
    pass_on(near, far, delay)
}

fn pass_on(mut from: TcpStream, mut to: TcpStream, delay: Duration) -> io::Result<()> {
    to.set_nodelay(true)?;
    let (send, on_the_way) = mpsc::channel();
    spawn(move || {
        let mut buffer = vec![0; 1 << 16];
        while let Ok(length @ 1..) = from.read(&mut buffer)
            && send.send((Instant::now() + delay, buffer[..length].to_vec())).is_ok()
        {}
    });
    spawn(move || {
        for (due, bytes) in on_the_way {
            sleep(due.saturating_duration_since(Instant::now()));
            to.write_all(&bytes)?;
        }
        to.shutdown(Shutdown::Both)
    });
    Ok(())
}
