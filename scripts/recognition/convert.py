"""Converts published weights into the ONNX files that Kinfolio runs. The same input gives the same bytes."""

from pathlib import Path
from typing import Any

import numpy as np
import onnx
import safetensors.numpy
from numpy.typing import NDArray
from onnx import TensorProto, helper, numpy_helper

Array = NDArray[Any]
Shape = list[int | str]

OPSET = 17
IR_VERSION = 8


class Graph:
    """An ONNX graph that is being built."""

    def __init__(self) -> None:
        self.nodes: list[onnx.NodeProto] = []
        self.constants: list[TensorProto] = []

    def add(self, operator: str, *inputs: str, name: str = "", **attributes: Any) -> str:
        """Adds a node, and returns the name of its output."""
        name = name or f"{operator}{len(self.nodes)}"
        self.nodes.append(helper.make_node(operator, inputs, [name], **attributes))
        return name

    def constant(self, values: Array) -> str:
        self.constants.append(numpy_helper.from_array(values, f"constant{len(self.constants)}"))
        return self.constants[-1].name

    def weights(self, values: Array) -> str:
        """Stored with 16 bits, which halves the file. ONNX Runtime widens them once, when it loads the model."""
        return self.add("Cast", self.constant(values.astype(np.float16)), to=TensorProto.FLOAT)

    def model(self, source: onnx.ValueInfoProto, outputs: dict[str, Shape]) -> bytes:
        results = [floats(name, shape) for name, shape in outputs.items()]
        graph = helper.make_graph(self.nodes, "kinfolio", [source], results, self.constants)
        model = helper.make_model(graph, opset_imports=[helper.make_opsetid("", OPSET)], ir_version=IR_VERSION)
        onnx.checker.check_model(model)
        return model.SerializeToString(deterministic=True)


def floats(name: str, shape: Shape) -> onnx.ValueInfoProto:
    return helper.make_tensor_value_info(name, TensorProto.FLOAT, shape)


def resnet(content: bytes) -> bytes:
    """timm's ResNet-50 from its safetensors file, for pictures of any size."""
    tensors, graph = safetensors.numpy.load(content), Graph()

    def convolution(source: str, name: str, norm: str, stride: int = 1) -> str:
        """With the batch normalisation that follows it folded in."""
        scale = tensors[f"{norm}.weight"] / np.sqrt(tensors[f"{norm}.running_var"] + np.float32(1e-5))
        kernel = tensors[f"{name}.weight"] * scale[:, None, None, None]
        bias = tensors[f"{norm}.bias"] - tensors[f"{norm}.running_mean"] * scale
        inputs = source, graph.weights(kernel), graph.constant(bias)
        return graph.add("Conv", *inputs, strides=[stride] * 2, pads=[kernel.shape[-1] // 2] * 4)

    def bottleneck(source: str, name: str, stride: int) -> str:
        inner = graph.add("Relu", convolution(source, f"{name}.conv1", f"{name}.bn1"))
        inner = graph.add("Relu", convolution(inner, f"{name}.conv2", f"{name}.bn2", stride))
        inner = convolution(inner, f"{name}.conv3", f"{name}.bn3")
        if f"{name}.downsample.0.weight" in tensors:
            source = convolution(source, f"{name}.downsample.0", f"{name}.downsample.1", stride)
        return graph.add("Relu", graph.add("Add", inner, source))

    last = graph.add("Relu", convolution("picture", "conv1", "bn1", stride=2))
    last = graph.add("MaxPool", last, kernel_shape=[3, 3], strides=[2, 2], pads=[1] * 4)
    for layer, blocks in enumerate([3, 4, 6, 3], start=1):
        for block in range(blocks):
            last = bottleneck(last, f"layer{layer}.{block}", stride=2 if layer > 1 and block == 0 else 1)
    features = graph.add("Flatten", graph.add("GlobalAveragePool", last))
    # Some features are high in every picture. Without their mean, unrelated pictures have a similarity near 0.
    mean = np.loadtxt(Path(__file__).with_name("resnet_mean.txt")).ravel() / 1000
    graph.add("Sub", features, graph.constant(mean.astype(np.float32)), name="features")
    classifier = graph.weights(tensors["fc.weight"]), graph.constant(tensors["fc.bias"])
    graph.add("Gemm", features, *classifier, transB=1, name="logits")
    return graph.model(floats("picture", [1, 3, "height", "width"]), {"logits": [1, 1000], "features": [1, 2048]})
