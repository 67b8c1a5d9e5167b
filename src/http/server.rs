//! Takes connections and has the router answer the requests that arrive on them.

use std::convert::Infallible;
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::{Duration, Instant};

use axum::Router;
use axum::body::{Body, Bytes, HttpBody};
use axum::extract::Request;
use axum::response::Response;
use hyper::body::{Frame, Incoming, SizeHint};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpListener;
use tokio::time::sleep;
use tokio_rustls::TlsAcceptor;
use tokio_util::sync::CancellationToken;
use tokio_util::task::{AbortOnDropHandle, TaskTracker};
use tower::Service;

use crate::sockets::accept;
use crate::sockets::certificate::Certificate;
use crate::sockets::connections::{Answering, ClientConnection, Connections};
use crate::sockets::socket::Socket;

/// How long a client may read nothing of what is sent to it.
const WRITE_TIMEOUT: Duration = Duration::from_secs(30);
/// The largest head of a request, with its path and all its headers. A larger one is answered 431.
const HEAD_AT_MOST: usize = 64 << 10;
/// How often connections are looked through for those that have waited too long.
const CHECK_EVERY: Duration = Duration::from_secs(1);

/// Serves until `stop`, and then lets the requests that are being answered come to their end.
pub async fn serve(
    listener: TcpListener,
    certificate: Option<Certificate>,
    router: Router,
    connections: Arc<Connections>,
    stop: CancellationToken,
) {
    serve_with(listener, certificate, router, connections, stop, WRITE_TIMEOUT).await;
}

async fn serve_with(
    listener: TcpListener,
    certificate: Option<Certificate>,
    router: Router,
    connections: Arc<Connections>,
    stop: CancellationToken,
    write_timeout: Duration,
) {
    let tasks = TaskTracker::new();
    let _checking = AbortOnDropHandle::new(tokio::spawn(close_overdue(connections.clone())));
    while let Some((stream, from)) = stop.run_until_cancelled(accept(&listener)).await {
        let connection = Arc::new(connections.admit(from.ip(), Instant::now()));
        let socket = Socket::new(stream, connection.clone(), write_timeout);
        match certificate.as_ref().map(Certificate::acceptor) {
            Some(tls) => {
                tasks.spawn(converse_by_tls(tls, socket, connection, router.clone(), stop.clone()))
            }
            None => tasks.spawn(converse(socket, connection, router.clone(), stop.clone())),
        };
        // Read pending requests before accepting more connections. Otherwise a burst could evict a
        // connection as idle although it has sent a request.
        tokio::task::yield_now().await;
    }
    drop(listener);
    tasks.close();
    tasks.wait().await;
}

async fn close_overdue(connections: Arc<Connections>) {
    loop {
        sleep(CHECK_EVERY).await;
        connections.close_overdue(Instant::now());
    }
}

async fn converse_by_tls(
    tls: TlsAcceptor,
    socket: Socket,
    connection: Arc<ClientConnection>,
    router: Router,
    stop: CancellationToken,
) {
    let accepted = tokio::select! {
        accepted = Box::pin(tls.accept(socket)) => accepted,
        () = connection.closed() => return,
        () = stop.cancelled() => return,
    };
    if let Ok(socket) = accepted {
        converse(Box::new(socket), connection, router, stop).await;
    }
}

/// Answers the requests of one connection, one after the other.
async fn converse(
    socket: impl AsyncRead + AsyncWrite + Unpin + Send + 'static,
    connection: Arc<ClientConnection>,
    router: Router,
    stop: CancellationToken,
) {
    let service = {
        let connection = connection.clone();
        service_fn(move |request| Box::pin(answer(router.clone(), connection.clone(), request)))
    };
    let mut http = http1::Builder::new();
    http.max_buf_size(HEAD_AT_MOST);
    let mut serving = pin!(http.serve_connection(TokioIo::new(socket), service));
    tokio::select! {
        _ = serving.as_mut() => return,
        () = connection.closed() => return,
        () = stop.cancelled() => serving.as_mut().graceful_shutdown(),
    }
    let _ = serving.await;
}

async fn answer(
    mut router: Router,
    connection: Arc<ClientConnection>,
    request: hyper::Request<Incoming>,
) -> Result<Response, Infallible> {
    let answering = connection.answering();
    let mut request: Request = request.map(Body::new);
    request.extensions_mut().insert(connection);
    let response = router.call(request).await?;
    Ok(response.map(|body| Body::new(AnswerBody { body, _answering: answering })))
}

/// The body of an answer. The connection counts as answering until all of it was taken.
struct AnswerBody {
    body: Body,
    _answering: Answering,
}

impl HttpBody for AnswerBody {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        Pin::new(&mut self.get_mut().body).poll_frame(context)
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

#[cfg(test)]
mod tests {
    use std::io;
    use std::net::SocketAddr;
    use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

    use axum::routing::get;
    use futures::stream;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpStream;

    use super::*;
    use crate::sockets::connections::Limits;

    struct Gone(Arc<AtomicBool>);

    impl Drop for Gone {
        fn drop(&mut self) {
            self.0.store(true, Ordering::SeqCst);
        }
    }

    async fn start(router: Router, limits: Limits) -> SocketAddr {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let (connections, stop) = (Connections::new(limits), CancellationToken::new());
        let timeout = Duration::from_millis(400);
        tokio::spawn(serve_with(listener, None, router, connections, stop, timeout));
        address
    }

    #[tokio::test]
    async fn who_takes_nothing_is_dropped_and_who_is_slow_is_not() {
        let (made, gone) = (Arc::new(AtomicUsize::new(0)), Arc::new(AtomicBool::new(false)));
        let flood = {
            let (made, gone) = (made.clone(), gone.clone());
            move || {
                let (made, gone) = (made.clone(), Gone(gone.clone()));
                async move {
                    Body::from_stream(stream::repeat_with(move || {
                        let _kept = &gone;
                        made.fetch_add(1, Ordering::SeqCst);
                        Ok::<_, io::Error>(Bytes::from(vec![0; 1 << 14]))
                    }))
                }
            }
        };
        let router = Router::new().route("/", get(flood));
        let address = start(router, Limits::of_files(256)).await;

        let mut client = TcpStream::connect(address).await.unwrap();
        client.write_all(b"GET / HTTP/1.0\r\n\r\n").await.unwrap();
        let mut buffer = vec![0; 1 << 22];
        // Slow, but it takes something now and then.
        let began = Instant::now();
        while began.elapsed() < Duration::from_secs(1) {
            assert!(client.read(&mut buffer).await.unwrap() > 0);
            sleep(Duration::from_millis(100)).await;
        }
        assert!(!gone.load(Ordering::SeqCst));
        // Now it takes nothing.
        let stopped = Instant::now();
        while !gone.load(Ordering::SeqCst) {
            assert!(stopped.elapsed() < Duration::from_secs(10), "it is kept for ever");
            sleep(Duration::from_millis(10)).await;
        }
    }

    #[tokio::test]
    async fn however_many_wait_a_request_is_answered_at_once() {
        let router = Router::new().route("/", get(async || "here"));
        let address = start(router, Limits::of_files(64)).await;
        let mut waiting = Vec::new();
        for _ in 0..200 {
            let mut client = TcpStream::connect(address).await.unwrap();
            client.write_all(b"GET / HT").await.unwrap();
            waiting.push(client);
        }
        let mut client = TcpStream::connect(address).await.unwrap();
        client.write_all(b"GET / HTTP/1.1\r\nhost: a\r\n\r\n").await.unwrap();
        let mut answer = vec![0; 4096];
        let length = client.read(&mut answer).await.unwrap();
        let answer = String::from_utf8_lossy(&answer[..length]).into_owned();
        assert!(answer.starts_with("HTTP/1.1 200") && answer.ends_with("here"), "{answer}");
        assert!(answer.contains("content-length: 4"), "{answer}");
        // Those that had to go see the end of their connection.
        let first = waiting[0].read(&mut [0; 1]).await;
        assert!(!matches!(first, Ok(1..)), "{first:?}");
    }
}
