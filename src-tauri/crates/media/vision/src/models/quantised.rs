//! Reads the models for faces as the OpenCV Zoo publishes them. Their weights are quantised in blocks in a way that
//! ONNX Runtime cannot load, and the detector takes pictures of only one size.
//!
//! The id of these models is the hash of the result. Released versions have it as files, so it must not change.

use std::collections::HashSet;
use std::fs;
use std::path::Path;

use prost::Message;

use super::onnx::{Constant, FLOAT, Graph, INT8, Model, Node, Side};
use super::{VisionError, faces, unusable};
use crate::{Job, published};

/// The model in a file with floats for weights. `None` unless the file is one of the published ones.
pub(super) fn converted(path: &Path) -> Result<Option<Vec<u8>>, VisionError> {
    let length = fs::metadata(path)
        .map_err(|error| unusable(path, error))?
        .len();
    if !published::of(Job::Faces).any(|file| path.ends_with(file.path) && file.bytes == length) {
        return Ok(None);
    }
    let bytes = fs::read(path).map_err(|error| unusable(path, error))?;
    let graph = Model::decode(&bytes[..]).ok().map(|model| model.graph);
    let graph = graph.and_then(|graph| with_floats(graph, path.ends_with(faces::DETECTOR)));
    let graph = graph.ok_or_else(|| unusable(path, "it is damaged"))?;
    Ok(Some(graph.into_model(8, 17)))
}

fn with_floats(mut graph: Graph, takes_any_size: bool) -> Option<Graph> {
    for constant in &mut graph.initializer {
        let floats = std::mem::take(&mut constant.float_data);
        constant
            .raw_data
            .get_or_insert_with(|| floats.into_iter().flat_map(f32::to_le_bytes).collect());
    }
    for node in std::mem::take(&mut graph.node) {
        let find = |name: &String| graph.initializer.iter().find(|one| one.name == *name);
        let known: Vec<_> = node.input.iter().filter_map(find).collect();
        let computed = match (node.op_type.as_str(), &known[..]) {
            ("DequantizeLinear", [values, scales, zeros]) => {
                dequantised(&node, values, scales, zeros)?
            }
            ("Reshape", [values, shape]) => Constant {
                dims: numbers(shape, i64::from_le_bytes)?,
                ..(*values).clone()
            },
            ("Dropout", _) => {
                graph.node.push(Node {
                    input: vec![node.input.first()?.clone()],
                    output: vec![node.output.first()?.clone()],
                    op_type: "Identity".to_owned(),
                    ..Node::default()
                });
                continue;
            }
            _ => {
                graph.node.push(node);
                continue;
            }
        };
        let name = node.output.first()?.clone();
        graph.initializer.push(Constant { name, ..computed });
    }
    let used: HashSet<_> = graph.node.iter().flat_map(|node| &node.input).collect();
    graph.initializer.retain(|one| used.contains(&one.name));
    graph.input.truncate(1);
    if takes_any_size {
        let sides = graph.input.first_mut()?.sides();
        *sides.get_mut(2)? = Side::varying("height".to_owned());
        *sides.get_mut(3)? = Side::varying("width".to_owned());
        for output in &mut graph.output {
            *output.sides().get_mut(1)? = Side::varying(format!("cells_{}", output.name));
        }
    }
    Some(graph)
}

/// What a `DequantizeLinear` node computes whose blocks lie along the last axis.
fn dequantised(
    node: &Node,
    values: &Constant,
    scales: &Constant,
    zeros: &Constant,
) -> Option<Constant> {
    let block = node.attribute.iter().find(|one| one.name == "block_size")?;
    let positive = |length: i64| usize::try_from(length).ok().filter(|length| *length > 0);
    let block = positive(block.integer?)?;
    let row = positive(*values.dims.last()?)?;
    let quantised = numbers(values, i8::from_le_bytes).filter(|_| values.data_type == INT8)?;
    let blocks = quantised.chunks(row).flat_map(|row| row.chunks(block));
    let steps = numbers(scales, f32::from_le_bytes)?
        .into_iter()
        .zip(numbers(zeros, i8::from_le_bytes)?);
    let mut floats = Vec::with_capacity(quantised.len() * 4);
    for (block, (scale, zero)) in blocks.zip(steps) {
        for &value in block {
            floats.extend(((f32::from(value) - f32::from(zero)) * scale).to_le_bytes());
        }
    }
    Some(Constant {
        dims: values.dims.clone(),
        data_type: FLOAT,
        raw_data: Some(floats),
        ..Constant::default()
    })
}

fn numbers<T, const N: usize>(constant: &Constant, read: fn([u8; N]) -> T) -> Option<Vec<T>> {
    let bytes = constant.raw_data.as_ref()?.as_chunks().0;
    Some(bytes.iter().copied().map(read).collect())
}

#[cfg(test)]
mod tests {
    use sha2::{Digest, Sha256};

    use crate::models::cached;

    #[test]
    fn system_the_published_files_become_those_of_released_versions() {
        let hash = |name: &str| {
            let model = super::converted(&cached("test-models/faces").join(name));
            hex::encode(Sha256::digest(model.unwrap().unwrap()))
        };
        assert_eq!(
            ["detect.onnx", "embed.onnx"].map(hash),
            [
                "de6ef3166a039cf0924a8f0b9795a4862b7047d14eb7f5a164ae2f824b94fb2c",
                "9017083b238f5ed365820f36fbbdfb4920488d52dd5d25a808fcfa8d06b6cb46"
            ]
        );
    }
}
