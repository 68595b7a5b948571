//! The messages of docs/reference/adapter-protocol.md.

use nacos_sdk::api::error::Error as SdkError;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::{runtime::Handle, task};

use crate::naming::Instance;

/// The fields of an answer besides `type` and `id`, or why the call failed.
pub type Outcome = Result<Value, Box<dyn std::error::Error + Send + Sync>>;

#[derive(Clone, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Command {
    pub id: u64,
    pub op: String,
    pub client: String,

    pub kind: String,
    pub servers: Vec<String>,
    pub address_server: Option<String>,
    pub namespace: Option<String>,
    pub username: Option<String>,
    pub password: String,
    pub cache_dir: String,
    pub empty_protection: Option<bool>,
    pub load_cache_at_start: Option<bool>,

    pub group: String,
    pub listener: String,
    pub behaviour: Option<Behaviour>,
    pub call: Option<Box<Command>>,

    pub service: String,
    pub clusters: Vec<String>,
    pub instance: Instance,
    pub instances: Vec<Instance>,
    pub subscribe: Option<bool>,
    pub count: u32,

    pub data_id: String,
    pub content: String,
    pub r#type: Option<String>,
    pub cas_md5: Option<String>,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Behaviour {
    Throw,
    Call,
}

/// Writes one message. `println!` holds the lock of standard output, and flushes the line.
pub fn send(kind: &str, mut fields: Value) {
    fields["type"] = kind.into();
    println!("@nacos-tck {fields}");
}

pub fn answer(id: u64, outcome: Outcome) {
    let mut fields = outcome.unwrap_or_else(|error| match error.downcast_ref() {
        Some(SdkError::ErrResponse(_, _, code, _)) => json!({"error": error.to_string(), "code": code}),
        _ => json!({"error": error.to_string()}),
    });
    fields["id"] = id.into();
    send("answer", fields);
}

/// The callback of the `subscribe` or `listen` command that it holds.
///
/// It knows its client only by name: a reference would keep the client alive after `close`.
pub struct Listener(pub Command);

impl Listener {
    /// Writes the event, and then does what `behaviour` says.
    pub fn report(&self, mut event: Value) {
        let Listener(command) = self;
        event["listener"] = command.listener.as_str().into();
        send("event", event);
        match command.behaviour {
            None => {}
            Some(Behaviour::Throw) => panic!("the listener {} panics, as it was told to", command.listener),
            Some(Behaviour::Call) => {
                let call = crate::run(*command.call.clone().unwrap_or_default());
                // The SDK calls this synchronous function on a worker of Tokio, which must be told before it is blocked.
                let outcome = task::block_in_place(|| Handle::current().block_on(call));
                let error = outcome.err().map(|error| error.to_string());
                send("returned", json!({"listener": command.listener, "error": error}));
            }
        }
    }
}
