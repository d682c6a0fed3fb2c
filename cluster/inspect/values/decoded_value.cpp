// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/decoded_value.h"

#include "cluster/common/base/json_limits.h"
#include "cluster/inspect/values/cbor_fields.h"
#include "cluster/inspect/values/json_fields.h"
#include "cluster/inspect/values/kubernetes_value.h"
#include "cluster/inspect/values/numbered_fields.h"

namespace raftarium::inspect {
namespace values {
namespace {

std::string topLevelString(const Fields& fields, std::string_view name) {
    for (const DecodedField& field : fields) {
        if (field.name == name && field.type == FieldType::string) return field.value;
    }
    return {};
}

DecodedValue jsonValue(DecodedField root, bool withFields) {
    DecodedValue value;
    value.format = ValueFormat::json;
    value.apiVersion = topLevelString(root.children, "apiVersion");
    if (!value.apiVersion.empty()) value.kind = topLevelString(root.children, "kind");
    if (value.kind.empty()) value.apiVersion.clear();
    // An object whose only key is "" would be mistaken for a list.
    const bool ambiguous = root.type == FieldType::map && root.children.size() == 1 && root.children[0].name.empty();
    if (withFields && !ambiguous) value.fields = std::move(root.children);
    if (!value.kind.empty()) markKubernetesFields(value);
    return value;
}

DecodedValue cborValue(DecodeContext& context, bool withFields) {
    DecodedValue value;
    if (auto root = parseCborFields(context)) {
        value = jsonValue(std::move(*root), withFields);
    } else {
        value.note = {RAFTARIUM_TEXT("Values", "This CBOR value is truncated, corrupt or in an unsupported form."), {}};
        // Viewers hide a damaged Secret too. "D" and "F" are the heads of byte strings of these lengths.
        if (context.stored.find("DkindFSecret") != std::string_view::npos) value.kind = "Secret";
    }
    value.format = ValueFormat::cbor;
    return value;
}

DecodedValue decodeByFormat(DecodeContext& context, bool withFields) {
    const std::string_view bytes = context.stored;
    if (bytes.starts_with(kKubernetesMagic))
        return decodeKubernetes(context, KubernetesSchemas::embedded(), withFields);
    if (bytes.starts_with(kCborMagic)) return cborValue(context, withFields);
    DecodedValue value;
    if (bytes.starts_with("k8s:enc:")) {
        value.format = ValueFormat::encrypted;
        value.note = {RAFTARIUM_TEXT("Values", "Kubernetes encrypted this value at rest, so it cannot be decoded."),
                      {}};
    } else if (auto root = parseJsonFields(bytes, context, !withFields)) {
        value = jsonValue(std::move(*root), withFields);
    } else if (looksLikeMessage(bytes)) {
        value.format = ValueFormat::protobuf;
        value.note = {RAFTARIUM_TEXT("Values", "This value looks like protobuf. Its fields are shown by number."), {}};
        if (withFields) value.fields = numberedFields(bytes, context, 0);
    } else {
        value.format = looksLikeText(bytes) ? ValueFormat::text : ValueFormat::binary;
    }
    return value;
}

DecodedValue decodeWithinLimits(std::string_view bytes, bool withFields) {
    DecodeContext context{.stored = bytes};
    // A value that is too large is only identified.
    if (bytes.size() > base::kJsonBytesMax) context.fieldCount = kFieldsMax + 1;
    DecodedValue value = decodeByFormat(context, withFields && !context.overLimit());
    if (context.overLimit()) {
        value.fields = {};
        value.note = {RAFTARIUM_TEXT("Values", "This value is too large to decode."), {}};
    }
    return value;
}

}  // namespace
}  // namespace values

DecodedValue decodeValue(std::string_view bytes) { return values::decodeWithinLimits(bytes, true); }

DecodedValue identifyValue(std::string_view bytes) { return values::decodeWithinLimits(bytes, false); }

}  // namespace raftarium::inspect
