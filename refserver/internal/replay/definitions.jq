# Functions for the programs of scenarios. $status is the HTTP status of the answer.

# What Spring answers about an error has a timestamp.
def is_error: type == "object" and has("timestamp");

# The instances of a list of v1, or of its successor in v3.
def hosts: .hosts // .data;

# The keys of an object, other values as they are.
def keys_or_value: if type == "object" then keys else . end;

# The status with the message of an error, the code of a result, or the beginning of a text.
def outcome: [$status, if is_error then .message elif type == "object" then .code else .[:60] end];

# The status with the message of an error, or the JSON type of any other answer, "" for an empty one.
def outcome_type: [$status, if is_error then .message elif . == "" then "" else type end];

# The status with the message of an error, that inside a message which is JSON itself, the beginning of a text, or a JSON type.
def refusal: [$status,
  if $status == 410 and (.message | startswith("{")) then .message | fromjson.message
  elif is_error then .message
  elif type == "string" then .[:90]
  else type end];
