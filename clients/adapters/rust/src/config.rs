//! The operations of a configuration client.

use nacos_sdk::api::config::{ConfigChangeListener, ConfigResponse, ConfigService};
use nacos_sdk::api::error::Error;
use serde_json::json;

use crate::listener;
use crate::protocol::{Command, Listener, Outcome};

impl ConfigChangeListener for Listener {
    fn notify(&self, config: ConfigResponse) {
        self.report(json!({"content": config.content()}));
    }
}

pub async fn run(client: &ConfigService, command: Command) -> Outcome {
    let data_id = command.data_id.clone();
    let group = command.group.clone();
    match command.op.as_str() {
        "get" => match client.get_config(data_id, group).await {
            Ok(config) => return Ok(json!({"content": config.content()})),
            Err(Error::ConfigNotFound(_)) => {} // an answer without content says so
            Err(error) => return Err(error.into()),
        },
        "publish" => confirmed(match command.cas_md5 {
            Some(md5) => client.publish_config_cas(data_id, group, command.content, command.r#type, md5).await?,
            None => client.publish_config(data_id, group, command.content, command.r#type).await?,
        })?,
        "remove" => confirmed(client.remove_config(data_id, group).await?)?,
        "listen" => client.add_listener(data_id, group, listener(&command)).await?,
        "unlisten" => client.remove_listener(data_id, group, listener(&command)).await?,
        _ => return Ok(json!({"unsupported": true})),
    }
    Ok(json!({}))
}

fn confirmed(done: bool) -> Result<(), &'static str> {
    done.then_some(()).ok_or("the SDK returned false")
}
