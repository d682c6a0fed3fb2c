// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// KubernetesSchemas finds the protobuf descriptor of a Kubernetes kind, and the rules by which Go writes its fields as
// JSON. It is thread-safe.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

namespace google::protobuf {
class Descriptor;
class DescriptorPool;
class EncodedDescriptorDatabase;
}  // namespace google::protobuf

namespace raftarium::inspect::values {

// The build generates these (embed_schemas.cmake). Both are empty if it found no schemas.
std::string_view embeddedDescriptorSet();
std::string_view embeddedGoFields();

// What the `json` tag and the type of a field in a Go struct say.
struct GoField {
    std::string_view jsonName;  // empty if the field's own fields appear in its parent
    bool pointer = false, omitEmpty = false, omitZero = false;
};
using GoStruct = std::map<int, GoField>;  // by protobuf field number

class KubernetesSchemas {
public:
    // `descriptorSet` is a serialized FileDescriptorSet, and `goFields` is the output of go_fields.awk. Both must
    // outlive this object.
    KubernetesSchemas(std::string_view descriptorSet, std::string_view goFields);
    ~KubernetesSchemas();
    static const KubernetesSchemas& embedded();

    bool empty() const { return m_packages.empty(); }
    // These return null if there is no such type.
    const google::protobuf::Descriptor* findKind(std::string_view apiVersion, std::string_view kind) const;
    const google::protobuf::Descriptor* findObjectMeta() const;
    const GoStruct* findStruct(const google::protobuf::Descriptor& message) const;

private:
    void readGoFields(std::string_view table);

    std::unique_ptr<google::protobuf::EncodedDescriptorDatabase> m_files;
    std::unique_ptr<google::protobuf::DescriptorPool> m_pool;    // builds a file's descriptors on first use
    std::map<std::string, std::string, std::less<>> m_packages;  // by apiVersion
    std::map<std::string, GoStruct, std::less<>> m_structs;      // by the message's full name
};

}  // namespace raftarium::inspect::values
