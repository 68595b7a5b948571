//! The operations of a naming client.

use std::collections::HashMap;
use std::sync::Arc;

use nacos_sdk::api::naming::{NamingChangeEvent, NamingEventListener, NamingService, ServiceInstance};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::listener;
use crate::protocol::{Command, Listener, Outcome};

/// An instance of the SDK, in the JSON of the protocol.
#[derive(Clone, Default, Deserialize, Serialize)]
pub struct Instance(#[serde(with = "InstanceFields")] ServiceInstance);

#[derive(Deserialize, Serialize)]
#[serde(remote = "ServiceInstance")]
struct InstanceFields {
    ip: String,
    port: i32,
    #[serde(rename = "cluster")]
    cluster_name: Option<String>,
    weight: f64,
    healthy: bool,
    enabled: bool,
    ephemeral: bool,
    #[serde(default)]
    metadata: HashMap<String, String>,
    #[serde(skip)]
    instance_id: Option<String>,
    #[serde(skip)]
    service_name: Option<String>,
}

impl NamingEventListener for Listener {
    fn event(&self, event: Arc<NamingChangeEvent>) {
        self.report(listed(event.instances.clone().unwrap_or_default()));
    }
}

pub async fn run(client: &NamingService, command: Command) -> Outcome {
    let service = command.service.clone();
    let group = Some(command.group.clone());
    let clusters = command.clusters.clone();
    let subscribe = command.subscribe.unwrap_or(true);
    match command.op.as_str() {
        "register" => client.register_instance(service, group, command.instance.0).await?,
        "deregister" => client.deregister_instance(service, group, command.instance.0).await?,
        "batchRegister" => {
            let instances = command.instances.into_iter().map(|instance| instance.0).collect();
            client.batch_register_instance(service, group, instances).await?;
        }
        "subscribe" => client.subscribe(service, group, clusters, listener(&command)).await?,
        "unsubscribe" => client.unsubscribe(service, group, clusters, listener(&command)).await?,
        "instances" => return Ok(listed(client.get_all_instances(service, group, clusters, subscribe).await?)),
        "select" => return Ok(listed(client.select_instances(service, group, clusters, subscribe, true).await?)),
        "pick" => {
            let mut counts = HashMap::<String, u32>::new();
            for _ in 0..command.count {
                let pick = client.select_one_healthy_instance(service.clone(), group.clone(), clusters.clone(), subscribe);
                *counts.entry(pick.await?.ip_and_port()).or_default() += 1;
            }
            return Ok(json!({"counts": counts}));
        }
        _ => return Ok(json!({"unsupported": true})),
    }
    Ok(json!({}))
}

fn listed(instances: Vec<ServiceInstance>) -> Value {
    json!({"instances": instances.into_iter().map(Instance).collect::<Vec<_>>()})
}
