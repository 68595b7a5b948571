//! The adapter for the crate nacos-sdk. docs/reference/adapter-protocol.md has the protocol.

mod config;
mod naming;
mod protocol;

use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex};

use cpu_time::ProcessTime;
use nacos_sdk::api::config::{ConfigService, ConfigServiceBuilder};
use nacos_sdk::api::naming::{NamingService, NamingServiceBuilder};
use nacos_sdk::api::props::ClientProps;
use serde_json::json;
use tokio::runtime::Runtime;

use protocol::{Command, Listener, Outcome};

// "snapshot" is missing because the SDK reads its configurations on disk only with an option that is off by default.
const CAPABILITIES: &[&str] = &[
    "naming",
    "config",
    "grpc",
    "batch",
    "persistent",
    "clusters",
    "select",
    "pick",
    "empty-protection",
    "disk-cache",
    "cas",
    "address-server",
    "login",
    "throwing-listener",
    "cpu-time",
];

#[derive(Clone)]
enum Client {
    Naming(NamingService),
    Config(ConfigService),
}

static CLIENTS: Mutex<BTreeMap<String, Client>> = Mutex::new(BTreeMap::new());
static LISTENERS: Mutex<BTreeMap<String, Arc<Listener>>> = Mutex::new(BTreeMap::new());

fn main() -> io::Result<()> {
    let runtime = Runtime::new()?;
    let hello = json!({"protocol": 1, "sdk": "nacos-sdk-rust", "version": sdk_version(), "capabilities": CAPABILITIES});
    protocol::send("hello", hello);
    for line in io::stdin().lines() {
        let command: Command = serde_json::from_str(&line?)?;
        runtime.spawn(async move {
            let id = command.id;
            // In a separate task, a panic of the SDK becomes an error.
            let joined = tokio::spawn(run(command)).await;
            protocol::answer(id, joined.unwrap_or_else(|panic| Err(panic.into())));
        });
    }
    runtime.shutdown_background(); // dropping the runtime would wait for a call that blocks
    Ok(())
}

/// The SDK does not export its version, but Cargo writes the lock file before it compiles.
fn sdk_version() -> Option<&'static str> {
    let mut lines = include_str!("../Cargo.lock").lines();
    lines.find(|line| *line == r#"name = "nacos-sdk""#)?;
    lines.next()?.split('"').nth(1)
}

async fn run(command: Command) -> Outcome {
    match command.op.as_str() {
        "ping" => Ok(json!({})),
        "cpuTime" => Ok(json!({"millis": ProcessTime::try_now()?.as_duration().as_millis()})),
        "create" => create(command).await,
        "close" => {
            // The SDK has no method for this: an application drops the client.
            CLIENTS.lock().unwrap().remove(&command.client);
            Ok(json!({}))
        }
        _ => {
            let client = CLIENTS.lock().unwrap().get(&command.client).cloned();
            match client.ok_or("the client is closed, or was never created")? {
                Client::Naming(client) => naming::run(&client, command).await,
                Client::Config(client) => config::run(&client, command).await,
            }
        }
    }
}

async fn create(command: Command) -> Outcome {
    let props = client_props(&command);
    let logs_in = command.username.is_some();
    let client = if command.kind == "naming" {
        let mut builder = NamingServiceBuilder::new(props);
        if logs_in {
            builder = builder.enable_auth_plugin_http();
        }
        Client::Naming(builder.build().await?)
    } else {
        let mut builder = ConfigServiceBuilder::new(props);
        if logs_in {
            builder = builder.enable_auth_plugin_http();
        }
        Client::Config(builder.build().await?)
    };
    CLIENTS.lock().unwrap().insert(command.client, client);
    Ok(json!({}))
}

fn client_props(command: &Command) -> ClientProps {
    // By default, a variable such as NACOS_CLIENT_SERVER_ADDRESS, also in a .env file, would lead the test to the user's own server.
    let mut props = ClientProps::new().env_first(false).cache_dir(&command.cache_dir);
    props = match &command.address_server {
        Some(address) => props.endpoint(address),
        None => props.server_addr(command.servers.join(",")),
    };
    if let Some(namespace) = &command.namespace {
        props = props.namespace(namespace);
    }
    if let Some(username) = &command.username {
        props = props.auth_username(username).auth_password(&command.password);
    }
    if let Some(protects) = command.empty_protection {
        props = props.naming_push_empty_protection(protects);
    }
    if let Some(loads) = command.load_cache_at_start {
        props = props.naming_load_cache_at_start(loads);
    }
    props
}

/// Returns the same object for each use of a name, because the SDK tells listeners apart by their address.
fn listener(command: &Command) -> Arc<Listener> {
    let mut listeners = LISTENERS.lock().unwrap();
    let entry = listeners.entry(command.listener.clone());
    entry.or_insert_with(|| Arc::new(Listener(command.clone()))).clone()
}
