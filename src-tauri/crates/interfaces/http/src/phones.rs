//! The port for phones. It is open only while the household allows them, and answers nobody else. The device then
//! also answers to the household's `.local` name.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::time::Duration;

use axum::middleware;
use futures_util::future::BoxFuture;
use kinfolio_environment::net::TcpListener;
use kinfolio_http_access::Access;
use kinfolio_http_access::phones::only_for_phones;
use kinfolio_http_api::routes::ROUTES;
use kinfolio_http_server::serve;
use kinfolio_http_server::tls::{LocalName, Tls};
use kinfolio_library::Library;
use kinfolio_library::messages::{self, Message};
use kinfolio_library::phones;
use mdns_sd::{ServiceDaemon, ServiceInfo};
use tokio_util::sync::CancellationToken;

/// The variable that names another address than the default.
pub const VARIABLE: &str = "KINFOLIO_PHONES";

const DEFAULT: SocketAddr = SocketAddr::new(IpAddr::V4(Ipv4Addr::UNSPECIFIED), 8789);

/// How often the machine's addresses are looked at, and a port that is in use is tried.
const INTERVAL: Duration = Duration::from_secs(60);

/// Opens and closes the port as the household's switch says, until the library closes.
pub fn serve(library: Library) -> BoxFuture<'static, ()> {
    Box::pin(follow_switch(library))
}

async fn follow_switch(library: Library) {
    let closing = library.core().tasks().closing();
    // A new device replays every position that the switch has ever had.
    let caught_up = library.core().projection().catching_up.wait();
    closing.run_until_cancelled(caught_up).await;
    while closing
        .run_until_cancelled(phones::wait_until_allowed(library.phones(), true))
        .await
        .is_some()
    {
        let stop = closing.child_token();
        let switched_off = async {
            stop.run_until_cancelled(phones::wait_until_allowed(library.phones(), false))
                .await;
            stop.cancel();
        };
        let listening = async {
            while let Err(trouble) = listen(&library, &stop).await {
                if phones::listening(library.phones()).is_none() {
                    tracing::warn!(
                        trouble = trouble.to_string(),
                        "phones cannot reach this device"
                    );
                }
                phones::set_listening(library.phones(), Some(Err(trouble)));
                if stop
                    .run_until_cancelled(tokio::time::sleep(INTERVAL))
                    .await
                    .is_none()
                {
                    break;
                }
            }
        };
        tokio::join!(switched_off, listening);
        phones::set_listening(library.phones(), None);
    }
}

async fn listen(library: &Library, stop: &CancellationToken) -> Result<(), Message> {
    let given = kinfolio_environment::text_variable(VARIABLE).map(|text| {
        text.parse().map_err(|_| {
            messages::BAD_PHONE_ADDRESS
                .with("variable", VARIABLE)
                .with("example", DEFAULT)
        })
    });
    let address = given.transpose()?.unwrap_or(DEFAULT);
    let failed = |error| {
        messages::CANNOT_LISTEN
            .with("address", address)
            .with("error", error)
            .with("variable", VARIABLE)
    };
    let listener = TcpListener::bind(address).await.map_err(failed)?;
    let address = listener.local_addr().map_err(failed)?;
    let name = (!address.ip().is_loopback())
        .then(|| announce(library, address))
        .transpose();
    let name = name.inspect_err(
        |error| tracing::warn!(%error, "phones reach this device only by its address"),
    );
    let router = crate::router(
        library,
        Access::Network {
            trusted_proxies: Vec::new(),
        },
    );
    let router = router.layer(middleware::from_fn_with_state(
        (library.clone(), ROUTES),
        only_for_phones,
    ));
    let publish = async {
        loop {
            if let Err(error) =
                phones::publish_addresses(library.phones(), &reachable_at(address)).await
            {
                tracing::warn!(%error, "other devices do not learn this one's address for phones");
            }
            phones::set_listening(library.phones(), Some(Ok(address)));
            tokio::time::sleep(INTERVAL).await;
        }
    };
    let serving = serve::on_network(
        listener,
        Some(Tls::of_household(library.clone(), Vec::new())),
        router,
        stop.clone(),
    );
    tokio::join!(serving, stop.run_until_cancelled(publish));
    if let Ok(Some(daemon)) = name {
        // The goodbye is sent without waiting for the result.
        let _ = daemon.shutdown();
    }
    Ok(())
}

/// Answers to the household's name. Its other devices do too, and a phone takes the first answer.
fn announce(library: &Library, address: SocketAddr) -> Result<ServiceDaemon, mdns_sd::Error> {
    let daemon = ServiceDaemon::new()?;
    let host = format!("{}.", phones::host_name(library.core()));
    daemon.disable_interface(mdns_sd::IfKind::IPv6)?;
    let ips: Vec<_> = Some(address.ip())
        .filter(|ip| !ip.is_unspecified())
        .into_iter()
        .collect();
    let instance = format!("Kinfolio {}", &library.core().device().to_string()[..8]);
    let mut info = ServiceInfo::new(
        "_webdavs._tcp.local.",
        &instance,
        &host,
        &ips[..],
        address.port(),
        &[("path", "/dav/")][..],
    )?;
    // A probe would find the other devices, and choose another name.
    info.set_requires_probe(false);
    daemon.register(if ips.is_empty() {
        info.enable_addr_auto()
    } else {
        info
    })?;
    Ok(daemon)
}

/// The addresses of a listener that the household has certificates for. Those of home routers come first.
fn reachable_at(address: SocketAddr) -> Vec<SocketAddr> {
    if !address.ip().is_unspecified() {
        return vec![address];
    }
    let ips = if_addrs::get_if_addrs()
        .unwrap_or_default()
        .into_iter()
        .map(|interface| interface.ip());
    let mut ips: Vec<_> = ips
        .filter(|ip| {
            ip.is_ipv4() && !ip.is_loopback() && ip.to_string().parse::<LocalName>().is_ok()
        })
        .collect();
    ips.sort_by_key(|ip| (!ip.to_string().starts_with("192.168."), *ip));
    ips.into_iter()
        .map(|ip| SocketAddr::new(ip, address.port()))
        .collect()
}
