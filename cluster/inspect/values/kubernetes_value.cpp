// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/kubernetes_value.h"

#include "cluster/inspect/values/kubernetes_fields.h"
#include "cluster/inspect/values/numbered_fields.h"

namespace raftarium::inspect::values {
namespace {

struct KubernetesEnvelope {
    DecodedField apiVersion, kind;
    std::string_view object;
    bool intact = false;
};

KubernetesEnvelope readEnvelope(const DecodeContext& context) {
    KubernetesEnvelope envelope;
    base::FieldReader reader(context.stored.substr(kKubernetesMagic.size()));
    std::string_view typeMeta;
    while (reader.next()) {
        if (reader.number() == 1) typeMeta = reader.expectBytes();
        if (reader.number() == 2) envelope.object = reader.expectBytes();
    }
    base::FieldReader typeReader(typeMeta);
    while (typeReader.next()) {
        if (typeReader.number() > 2) continue;
        DecodedField& field = typeReader.number() == 1 ? envelope.apiVersion : envelope.kind;
        field = stringField(typeReader.expectBytes());
        context.locate(field, typeMeta, typeReader);
    }
    envelope.apiVersion.name = "apiVersion";
    envelope.kind.name = "kind";
    envelope.intact =
        reader.ok() && typeReader.ok() && !envelope.kind.value.empty() && isWellFormedMessage(envelope.object);
    return envelope;
}

base::Text missingSchemaNote(const DecodedValue& value, const KubernetesSchemas& schemas) {
    if (schemas.empty())
        return {RAFTARIUM_TEXT("Values", "This build has no Kubernetes schemas, so fields are shown by number."), {}};
    return {RAFTARIUM_TEXT("Values",
                           "This build has no schema for {0} {1}, so fields other than metadata are shown by number."),
            {value.apiVersion, value.kind}};
}

// Every stored kind has its ObjectMeta in field 1.
Fields fieldsOfUnknownKind(std::string_view object, const KubernetesSchemas& schemas, DecodeContext& context) {
    Fields fields = numberedFields(object, context, 0);
    const auto* type = schemas.findObjectMeta();
    base::FieldReader first(object);
    if (!type || fields.empty() || !first.next() || first.number() != 1 || fields.front().type != FieldType::map)
        return fields;
    fields.front().name = "metadata";
    fields.front().children = kubernetesFields(first.bytes(), *type, schemas, context);
    return fields;
}

void markSecret(DecodedField& field) {
    field.secret = field.type == FieldType::string || field.type == FieldType::literal;
    for (DecodedField& child : field.children) markSecret(child);
}

void markMetadata(DecodedField& metadata, bool isSecret) {
    // Metadata that could not be decoded may contain annotations.
    if (isSecret && metadata.type != FieldType::map) markSecret(metadata);
    for (DecodedField& field : metadata.children) {
        field.folded = field.name == "managedFields" || field.name == "17";
        // kubectl, kapp and OpenShift all copy a Secret's data into annotations.
        if (isSecret && (field.name == "annotations" || field.name == "12")) markSecret(field);
    }
}

}  // namespace

DecodedValue decodeKubernetes(DecodeContext& context, const KubernetesSchemas& schemas, bool withFields) {
    KubernetesEnvelope envelope = readEnvelope(context);
    DecodedValue value;
    value.apiVersion = envelope.apiVersion.value;
    value.kind = envelope.kind.value;
    value.format = envelope.intact ? ValueFormat::kubernetes : ValueFormat::binary;
    if (!envelope.intact) {
        value.note = {RAFTARIUM_TEXT("Values", "This Kubernetes object is truncated or corrupt."), {}};
        return value;
    }
    const auto* type = schemas.findKind(value.apiVersion, value.kind);
    if (!type) value.note = missingSchemaNote(value, schemas);
    if (!withFields) return value;

    value.fields = type ? kubernetesFields(envelope.object, *type, schemas, context)
                        : fieldsOfUnknownKind(envelope.object, schemas, context);
    value.fields.insert(value.fields.begin(), {std::move(envelope.apiVersion), std::move(envelope.kind)});
    removeDuplicateNames(value.fields);
    if (type && context.hasUnknownFields)
        value.note = {RAFTARIUM_TEXT("Values", "Fields that are not in this build's schema are shown by number."), {}};
    markKubernetesFields(value);
    return value;
}

void markKubernetesFields(DecodedValue& object) {
    const bool isSecret = object.apiVersion == "v1" && object.kind == "Secret";
    for (DecodedField& field : object.fields) {
        const std::string& name = field.name;
        if (name == "metadata" || name == "1") markMetadata(field, isSecret);
        if (isSecret && (name == "data" || name == "2" || name == "stringData" || name == "4")) markSecret(field);
    }
}

}  // namespace raftarium::inspect::values
