//! Builds the two encoders of SigLIP 2 as ONNX graphs. They point into the publisher's safetensors file, which ONNX
//! Runtime maps into memory, so nothing is converted and only the weights in use take up memory.

use std::collections::HashMap;
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use serde::Deserialize;

use super::{SIDE_PX, TOKENS, WEIGHTS, WIDTH};
use crate::models::onnx::{Attribute, Constant, Entry, FLOAT, Graph, INT64, Node, Side, Value};

pub(super) const OUTPUT: &str = "embedding";
const INPUT: &str = "input";

const LAYERS: usize = 12;
const HEADS: i64 = 12;
const PATCH_PX: i64 = 16;
const HEADER_BYTES_MAX: u64 = 1 << 20;

/// Where a tensor is in the file, counted from the end of the header.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Stored {
    shape: Vec<i64>,
    data_offsets: (u64, u64),
}

/// A graph that is being built. Its methods add nodes, and return the name of their result.
pub(super) struct Builder {
    graph: Graph,
    stored: HashMap<String, Stored>,
    header_end: u64,
    /// ONNX Runtime rearranges the second factor of each product. For the few rows of a text, it saves a fifth of the
    /// time if the weights are the first. For a picture it costs as much.
    has_few_rows: bool,
}

impl Builder {
    /// Reads the header of the weights.
    pub(super) fn open(weights: &Path) -> io::Result<Builder> {
        let mut file = File::open(weights)?;
        let mut length = [0; 8];
        file.read_exact(&mut length)?;
        let length = u64::from_le_bytes(length).min(HEADER_BYTES_MAX);
        Ok(Builder {
            graph: Graph::default(),
            stored: serde_json::from_reader(io::BufReader::new(file.take(length)))?,
            header_end: 8 + length,
            has_few_rows: false,
        })
    }

    pub(super) fn image_encoder(mut self) -> Vec<u8> {
        let [kernel, bias] = self.pair("vision_model.embeddings.patch_embedding");
        let strides = Attribute::of_integers("strides", &[PATCH_PX; 2]);
        let x = self.with("Conv", &[INPUT, &kernel, &bias], strides);
        let x = self.reshaped(&x, &[WIDTH as i64, -1]);
        let x = self.add("Transpose", &[&x]);
        let x = self.with_positions(&x, "vision_model");
        let x = self.layers(x, "vision_model", None);
        let x = self.norm(&x, "vision_model.post_layernorm");

        // One learnt query collects the patches.
        let probe = self.weights("vision_model.head.probe", 0, 1);
        let probe = self.reshaped(&probe, &[1, WIDTH as i64]);
        let [query, key, value] = [(0, &probe), (1, &x), (2, &x)].map(|(third, x)| {
            let pair = ["weight", "bias"].map(|kind| {
                let name = format!("vision_model.head.attention.in_proj_{kind}");
                self.weights(&name, third, 3)
            });
            self.affine(x, pair)
        });
        let x = self.attention(&query, &key, &value);
        let x = self.linear(&x, "vision_model.head.attention.out_proj");
        let x = self.plus_perceptron(&x, "vision_model.head", "layernorm");
        self.finish(&x, FLOAT, &[1, 3, SIDE_PX as i64, SIDE_PX as i64])
    }

    pub(super) fn text_encoder(mut self) -> Vec<u8> {
        self.has_few_rows = true;
        let table = self.weights("text_model.embeddings.token_embedding.weight", 0, 1);
        let x = self.reshaped(INPUT, &[-1]);
        let x = self.add("Gather", &[&table, &x]);
        let x = self.with_positions(&x, "text_model");
        let x = self.layers(x, "text_model", Some(TOKENS as i64 - 1));
        let x = self.norm(&x, "text_model.final_layer_norm");
        let x = self.linear(&x, "text_model.head");
        self.finish(&x, INT64, &[1, TOKENS as i64])
    }

    fn with_positions(&mut self, x: &str, model: &str) -> String {
        let name = format!("{model}.embeddings.position_embedding.weight");
        let positions = self.weights(&name, 0, 1);
        self.add("Add", &[x, &positions])
    }

    /// The layers of the transformer, on one row for each position. With `only`, the last computes just that row.
    fn layers(&mut self, mut x: String, model: &str, only: Option<i64>) -> String {
        for number in 0..LAYERS {
            let layer = format!("{model}.encoder.layers.{number}");
            let all = self.norm(&x, &format!("{layer}.layer_norm1"));
            let mut asking = all.clone();
            if let Some(row) = only.filter(|_| number + 1 == LAYERS) {
                let row = self.integers(&[row]);
                [x, asking] = [x, asking].map(|rows| self.add("Gather", &[&rows, &row]));
            }
            let [query, key, value] = [("q", &asking), ("k", &all), ("v", &all)]
                .map(|(kind, x)| self.linear(x, &format!("{layer}.self_attn.{kind}_proj")));
            let y = self.attention(&query, &key, &value);
            let y = self.linear(&y, &format!("{layer}.self_attn.out_proj"));
            let y = self.add("Add", &[&x, &y]);
            x = self.plus_perceptron(&y, &layer, "layer_norm2");
        }
        x
    }

    fn attention(&mut self, query: &str, key: &str, value: &str) -> String {
        let head_width = WIDTH as i64 / HEADS;
        let by_head = Attribute::of_integers("perm", &[1, 0, 2]);
        let flipped = Attribute::of_integers("perm", &[1, 2, 0]);
        let [query, key, value] =
            [(query, &by_head), (key, &flipped), (value, &by_head)].map(|(x, order)| {
                let x = self.reshaped(x, &[-1, HEADS, head_width]);
                self.with("Transpose", &[&x], order.clone())
            });
        let scale = self.float((head_width as f32).sqrt().recip());
        let scores = self.add("MatMul", &[&query, &key]);
        let scores = self.add("Mul", &[&scores, &scale]);
        let shares = self.add("Softmax", &[&scores]);
        let x = self.add("MatMul", &[&shares, &value]);
        let x = self.with("Transpose", &[&x], by_head);
        self.reshaped(&x, &[-1, WIDTH as i64])
    }

    fn plus_perceptron(&mut self, x: &str, layer: &str, norm: &str) -> String {
        let y = self.norm(x, &format!("{layer}.{norm}"));
        let [first, second] = [1, 2].map(|number| self.pair(&format!("{layer}.mlp.fc{number}")));
        let y = self.product(&y, first, true);
        let y = self.with("Gelu", &[&y], Attribute::of_text("approximate", "tanh"));
        let y = self.product(&y, second, !self.has_few_rows);
        let y = self.rows(y);
        self.add("Add", &[x, &y])
    }

    /// Layer normalisation from basic operators. ONNX Runtime's own operator for it takes one number at a time, which
    /// costs 7 % of the time for a picture.
    fn norm(&mut self, x: &str, name: &str) -> String {
        let [scale, bias] = self.pair(name);
        let last_axis = self.integers(&[-1]);
        let epsilon = self.float(1e-6);
        let mean = self.add("ReduceMean", &[x, &last_axis]);
        let centred = self.add("Sub", &[x, &mean]);
        let squares = self.add("Mul", &[&centred, &centred]);
        let variance = self.add("ReduceMean", &[&squares, &last_axis]);
        let variance = self.add("Add", &[&variance, &epsilon]);
        let deviation = self.add("Sqrt", &[&variance]);
        let normalised = self.add("Div", &[&centred, &deviation]);
        let scaled = self.add("Mul", &[&normalised, &scale]);
        self.add("Add", &[&scaled, &bias])
    }

    fn linear(&mut self, x: &str, name: &str) -> String {
        let pair = self.pair(name);
        self.affine(x, pair)
    }

    fn affine(&mut self, x: &str, pair: [String; 2]) -> String {
        let y = self.product(x, pair, true);
        self.rows(y)
    }

    /// With `has_few_rows`, the result has a column for each position instead of a row.
    fn product(&mut self, x: &str, [weights, bias]: [String; 2], is_in_rows: bool) -> String {
        let transposed = Attribute::of_integer("transB", is_in_rows.into());
        if !self.has_few_rows {
            return self.with("Gemm", &[x, &weights, &bias], transposed);
        }
        let bias = self.reshaped(&bias, &[-1, 1]);
        self.with("Gemm", &[&weights, x, &bias], transposed)
    }

    fn rows(&mut self, product: String) -> String {
        if self.has_few_rows {
            self.add("Transpose", &[&product])
        } else {
            product
        }
    }

    fn reshaped(&mut self, x: &str, shape: &[i64]) -> String {
        let shape = self.integers(shape);
        self.add("Reshape", &[x, &shape])
    }

    fn pair(&mut self, name: &str) -> [String; 2] {
        ["weight", "bias"].map(|kind| self.weights(&format!("{name}.{kind}"), 0, 1))
    }

    /// One of some equal parts of a stored tensor. A name that the file lacks stays undefined, and loading reports it.
    fn weights(&mut self, name: &str, part: u64, parts: u64) -> String {
        let Some(mut stored) = self.stored.get(name).cloned() else {
            return name.to_owned();
        };
        let (start, end) = stored.data_offsets;
        let length = end.saturating_sub(start) / parts;
        let offset = start.saturating_add(self.header_end + part * length);
        if let Some(rows) = stored.shape.first_mut() {
            *rows /= parts as i64;
        }
        let entries = [
            ("location", WEIGHTS.to_owned()),
            ("offset", offset.to_string()),
            ("length", length.to_string()),
        ];
        let entries = entries.map(|(key, value)| Entry {
            key: key.to_owned(),
            value,
        });
        self.constant(Constant {
            dims: stored.shape,
            data_type: FLOAT,
            external_data: entries.into(),
            data_location: 1,
            ..Constant::default()
        })
    }

    fn float(&mut self, value: f32) -> String {
        self.constant(Constant {
            data_type: FLOAT,
            float_data: vec![value],
            ..Constant::default()
        })
    }

    fn integers(&mut self, values: &[i64]) -> String {
        self.constant(Constant {
            dims: vec![values.len() as i64],
            data_type: INT64,
            raw_data: Some(values.iter().flat_map(|one| one.to_le_bytes()).collect()),
            ..Constant::default()
        })
    }

    fn constant(&mut self, mut constant: Constant) -> String {
        let name = format!("constant{}", self.graph.initializer.len());
        constant.name.clone_from(&name);
        self.graph.initializer.push(constant);
        name
    }

    fn add(&mut self, operator: &str, inputs: &[&str]) -> String {
        self.with(operator, inputs, None)
    }

    fn with(
        &mut self,
        operator: &str,
        inputs: &[&str],
        attribute: impl Into<Option<Attribute>>,
    ) -> String {
        let name = format!("{operator}{}", self.graph.node.len());
        self.graph.node.push(Node {
            input: inputs.iter().map(|&input| input.to_owned()).collect(),
            output: vec![name.clone()],
            op_type: operator.to_owned(),
            attribute: Vec::from_iter(attribute.into()),
            ..Node::default()
        });
        name
    }

    fn finish(mut self, result: &str, input_type: i32, input_shape: &[i64]) -> Vec<u8> {
        let sides = |shape: &[i64]| shape.iter().copied().map(Side::fixed).collect();
        self.graph.node.push(Node {
            input: vec![result.to_owned()],
            output: vec![OUTPUT.to_owned()],
            op_type: "Identity".to_owned(),
            ..Node::default()
        });
        self.graph.input = vec![Value::new(INPUT, input_type, sides(input_shape))];
        self.graph.output = vec![Value::new(OUTPUT, FLOAT, sides(&[1, WIDTH as i64]))];
        self.graph.into_model(9, 20)
    }
}
