//! The messages of `onnx.proto`, with the fields that Kinfolio reads or writes.

use prost::Message;

/// Types of elements.
pub(super) const FLOAT: i32 = 1;
pub(super) const INT8: i32 = 3;
pub(super) const INT64: i32 = 7;

#[derive(Clone, Message)]
pub(super) struct Model {
    #[prost(int64, tag = "1")]
    ir_version: i64,
    #[prost(message, required, tag = "7")]
    pub(super) graph: Graph,
    #[prost(message, repeated, tag = "8")]
    opset_import: Vec<OperatorSet>,
}

#[derive(Clone, Message)]
struct OperatorSet {
    #[prost(string, required, tag = "1")]
    domain: String,
    #[prost(int64, tag = "2")]
    version: i64,
}

#[derive(Clone, Message)]
pub(super) struct Graph {
    #[prost(message, repeated, tag = "1")]
    pub(super) node: Vec<Node>,
    #[prost(string, tag = "2")]
    pub(super) name: String,
    #[prost(message, repeated, tag = "5")]
    pub(super) initializer: Vec<Constant>,
    #[prost(message, repeated, tag = "11")]
    pub(super) input: Vec<Value>,
    #[prost(message, repeated, tag = "12")]
    pub(super) output: Vec<Value>,
}

impl Graph {
    /// The bytes of a model with this graph.
    pub(super) fn into_model(mut self, ir_version: i64, operator_set: i64) -> Vec<u8> {
        self.name = "kinfolio".to_owned();
        let model = Model {
            ir_version,
            graph: self,
            opset_import: vec![OperatorSet {
                domain: String::new(),
                version: operator_set,
            }],
        };
        model.encode_to_vec()
    }
}

#[derive(Clone, Message)]
pub(super) struct Node {
    #[prost(string, repeated, tag = "1")]
    pub(super) input: Vec<String>,
    #[prost(string, repeated, tag = "2")]
    pub(super) output: Vec<String>,
    #[prost(string, optional, tag = "3")]
    pub(super) name: Option<String>,
    #[prost(string, tag = "4")]
    pub(super) op_type: String,
    #[prost(message, repeated, tag = "5")]
    pub(super) attribute: Vec<Attribute>,
    #[prost(string, optional, tag = "6")]
    pub(super) doc_string: Option<String>,
    #[prost(string, optional, tag = "7")]
    pub(super) domain: Option<String>,
}

#[derive(Clone, Message)]
pub(super) struct Attribute {
    #[prost(string, tag = "1")]
    pub(super) name: String,
    #[prost(float, optional, tag = "2")]
    float: Option<f32>,
    #[prost(int64, optional, tag = "3")]
    pub(super) integer: Option<i64>,
    #[prost(string, optional, tag = "4")]
    text: Option<String>,
    #[prost(bytes = "vec", optional, tag = "5")]
    tensor: Option<Vec<u8>>,
    #[prost(int64, repeated, packed = "false", tag = "8")]
    integers: Vec<i64>,
    /// Which of the fields above has the value.
    #[prost(int32, tag = "20")]
    kind: i32,
}

impl Attribute {
    fn named(name: &str, kind: i32) -> Attribute {
        Attribute {
            name: name.to_owned(),
            kind,
            ..Attribute::default()
        }
    }

    pub(super) fn of_integer(name: &str, value: i64) -> Attribute {
        Attribute {
            integer: Some(value),
            ..Attribute::named(name, 2)
        }
    }

    pub(super) fn of_text(name: &str, value: &str) -> Attribute {
        Attribute {
            text: Some(value.to_owned()),
            ..Attribute::named(name, 3)
        }
    }

    pub(super) fn of_integers(name: &str, values: &[i64]) -> Attribute {
        Attribute {
            integers: values.to_vec(),
            ..Attribute::named(name, 7)
        }
    }
}

/// `TensorProto`.
#[derive(Clone, Message)]
pub(super) struct Constant {
    #[prost(int64, repeated, packed = "false", tag = "1")]
    pub(super) dims: Vec<i64>,
    #[prost(int32, tag = "2")]
    pub(super) data_type: i32,
    #[prost(float, repeated, tag = "4")]
    pub(super) float_data: Vec<f32>,
    #[prost(string, tag = "8")]
    pub(super) name: String,
    #[prost(bytes = "vec", optional, tag = "9")]
    pub(super) raw_data: Option<Vec<u8>>,
    #[prost(message, repeated, tag = "13")]
    pub(super) external_data: Vec<Entry>,
    /// 1 if the values are in the file that `external_data` names.
    #[prost(int32, tag = "14")]
    pub(super) data_location: i32,
}

#[derive(Clone, Message)]
pub(super) struct Entry {
    #[prost(string, tag = "1")]
    pub(super) key: String,
    #[prost(string, tag = "2")]
    pub(super) value: String,
}

/// An input or output.
#[derive(Clone, Message)]
pub(super) struct Value {
    #[prost(string, tag = "1")]
    pub(super) name: String,
    #[prost(message, required, tag = "2")]
    kind: Kind,
}

impl Value {
    pub(super) fn new(name: &str, elem_type: i32, dim: Vec<Side>) -> Value {
        let shape = Shape { dim };
        Value {
            name: name.to_owned(),
            kind: Kind {
                tensor: TensorKind { elem_type, shape },
            },
        }
    }

    pub(super) fn sides(&mut self) -> &mut [Side] {
        &mut self.kind.tensor.shape.dim
    }
}

#[derive(Clone, Message)]
struct Kind {
    #[prost(message, required, tag = "1")]
    tensor: TensorKind,
}

#[derive(Clone, Message)]
struct TensorKind {
    #[prost(int32, tag = "1")]
    elem_type: i32,
    #[prost(message, required, tag = "2")]
    shape: Shape,
}

#[derive(Clone, Message)]
struct Shape {
    #[prost(message, repeated, tag = "1")]
    dim: Vec<Side>,
}

/// One side of a shape: a length, or the name of one that varies.
#[derive(Clone, Message)]
pub(super) struct Side {
    #[prost(int64, optional, tag = "1")]
    length: Option<i64>,
    #[prost(string, optional, tag = "2")]
    name: Option<String>,
}

impl Side {
    pub(super) fn fixed(length: i64) -> Side {
        Side {
            length: Some(length),
            name: None,
        }
    }

    pub(super) fn varying(name: String) -> Side {
        Side {
            length: None,
            name: Some(name),
        }
    }
}
