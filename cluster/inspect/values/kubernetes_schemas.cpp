// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/values/kubernetes_schemas.h"

#include "cluster/common/base/protobuf_fields.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/descriptor_database.h>

#include <algorithm>
#include <charconv>

namespace raftarium::inspect::values {
namespace {

// Removes and returns the text before the first `separator`.
std::string_view takeToken(std::string_view& text, char separator) {
    const std::string_view token = text.substr(0, text.find(separator));
    text.remove_prefix(std::min(text.size(), token.size() + 1));
    return token;
}

// These kinds became v1 after Kubernetes 1.32, the version of Debian 13's schemas, with the same fields as in v1beta1.
// That is not true of every kind, so there is no general fallback to another version.
bool wasPromotedUnchanged(std::string_view apiVersion, std::string_view kind) {
    return apiVersion == "networking.k8s.io/v1" && (kind == "IPAddress" || kind == "ServiceCIDR");
}

}  // namespace

KubernetesSchemas::KubernetesSchemas(std::string_view descriptorSet, std::string_view goFields)
    : m_files(std::make_unique<google::protobuf::EncodedDescriptorDatabase>()),
      m_pool(std::make_unique<google::protobuf::DescriptorPool>(m_files.get())) {
    base::FieldReader files(descriptorSet);
    while (files.next()) m_files->Add(files.bytes().data(), static_cast<int>(files.bytes().size()));
    readGoFields(goFields);
}

KubernetesSchemas::~KubernetesSchemas() = default;

const KubernetesSchemas& KubernetesSchemas::embedded() {
    // It is never destroyed, because a worker thread may still be decoding when the program exits.
    static const auto* const schemas = new KubernetesSchemas(embeddedDescriptorSet(), embeddedGoFields());
    return *schemas;
}

void KubernetesSchemas::readGoFields(std::string_view table) {
    std::string package;
    GoStruct* current = nullptr;
    while (!table.empty()) {
        std::string_view line = takeToken(table, '\n');
        const std::string_view first = takeToken(line, ' '), name = takeToken(line, ' ');
        if (first == "package") {
            package = name;
        } else if (first == "apiVersion") {
            m_packages.emplace(name, package);
        } else if (first == "type") {
            current = &m_structs[package + "." + std::string(name)];
        } else if (int number = 0; current && std::from_chars(first.begin(), first.end(), number).ec == std::errc()) {
            const auto hasFlag = [line](char flag) { return line.find(flag) != std::string_view::npos; };
            (*current)[number] = {name, hasFlag('p'), hasFlag('e'), hasFlag('z')};
        }
    }
}

const google::protobuf::Descriptor* KubernetesSchemas::findKind(std::string_view apiVersion,
                                                                std::string_view kind) const {
    const auto package = m_packages.find(apiVersion);
    if (package == m_packages.end()) return nullptr;
    const std::string name = package->second + "." + std::string(kind);
    if (m_structs.contains(name)) return m_pool->FindMessageTypeByName(name);
    return wasPromotedUnchanged(apiVersion, kind) ? findKind(std::string(apiVersion) + "beta1", kind) : nullptr;
}

const GoStruct* KubernetesSchemas::findStruct(const google::protobuf::Descriptor& message) const {
    const auto found = m_structs.find(std::string(message.full_name()));
    return found == m_structs.end() ? nullptr : &found->second;
}

const google::protobuf::Descriptor* KubernetesSchemas::findObjectMeta() const {
    return m_pool->FindMessageTypeByName("k8s.io.apimachinery.pkg.apis.meta.v1.ObjectMeta");
}

}  // namespace raftarium::inspect::values
