// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/spec/spec_file.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/json_limits.h"
#include "cluster/common/base/member_id.h"
#include "cluster/common/base/url.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/engine.h"
#include "cluster/control/etcd_program.h"
#include "cluster/control/spec/login.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/tls_files.h"
#include "cluster/control/text_blocks.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <set>
#include <sstream>
#include <sys/stat.h>
#include <utility>

namespace raftarium::control {
namespace {

using nlohmann::json;

constexpr const char* kFormat = "raftarium-cluster";
constexpr std::size_t kForeignNameMax = 60, kRuleNameMax = 60;
constexpr std::pair<ClientTls, const char*> kClientTls[] = {
    {ClientTls::off, "off"}, {ClientTls::server, "server"}, {ClientTls::mutual, "mutual"}};

base::Error bad(const std::string& directory, const std::string& what) {
    return {base::Errc::corruption,
            specFile(directory) + ": " + what + "; correct the file, or delete the cluster's directory"};
}

// Reads fields of one object; keeps the first error, so that the caller checks once.
class Fields {
public:
    Fields(const json& object, std::string where) : m_object(object), m_where(std::move(where)) {}

    std::string text(const char* name) {
        const json* field = find(name);
        if (field != nullptr && field->is_string()) return field->get<std::string>();
        fail(name, "must be a string");
        return {};
    }
    bool flag(const char* name) {
        const json* field = find(name);
        if (field != nullptr && field->is_boolean()) return field->get<bool>();
        fail(name, "must be true or false");
        return false;
    }
    std::int64_t number(const char* name, std::int64_t lowest, std::int64_t highest) {
        const json* field = find(name);
        if (field != nullptr && field->is_number_integer() &&
            !(field->is_number_unsigned() && field->get<std::uint64_t>() > INT64_MAX)) {
            const auto value = field->get<std::int64_t>();
            if (value >= lowest && value <= highest) return value;
        }
        fail(name, "must be an integer from " + std::to_string(lowest) + " to " + std::to_string(highest));
        return lowest;
    }
    std::vector<std::string> texts(const char* name) {
        const json* field = find(name);
        std::vector<std::string> out;
        if (field != nullptr && field->is_array())
            for (const json& one : *field)
                if (one.is_string()) out.push_back(one.get<std::string>());
        if (field == nullptr || !field->is_array() || out.size() != field->size())
            fail(name, "must be a list of strings");
        return out;
    }
    void fail(const std::string& name, const std::string& what) {
        if (error.empty()) error = "field " + m_where + name + " " + what;
    }

    std::string error;

private:
    const json* find(const char* name) const {
        const auto it = m_object.find(name);
        return it == m_object.end() ? nullptr : &*it;
    }

    const json& m_object;
    std::string m_where;
};

bool validNodeName(const std::string& name) {
    return !name.empty() && name.size() <= 16 &&
           name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789") == std::string::npos;
}

std::vector<std::string> urlsIn(Fields& fields, const char* name) {
    std::vector<std::string> urls = fields.texts(name);
    for (const std::string& url : urls)
        if (!base::Url::parse(url)) fields.fail(name, "must be URLs such as http://10.0.0.5:2380");
    return urls;
}

base::Result<NodeSpec> decodeNode(const json& object, std::size_t position, const std::string& directory) {
    const std::string where = "nodes[" + std::to_string(position) + "]";
    if (!object.is_object()) return bad(directory, where + " must be an object");
    Fields fields(object, where + ".");
    NodeSpec node;
    if (object.contains("engine")) {
        const auto engine = engineKind(fields.text("engine"));
        if (!engine) fields.fail("engine", "must be raftarium, etcd or foreign");
        node.engine = engine.value_or(EngineKind::raftarium);
    }
    node.name = fields.text("name");
    const auto id = base::parseHexId(fields.text("id"));
    if (!id || *id == 0) fields.fail("id", "must be a member ID in hex");
    node.id = id.value_or(0);
    if (object.contains("peerUrls")) node.peerUrls = urlsIn(fields, "peerUrls");
    if (node.isForeign()) {
        if (!isPlainName(node.name, kForeignNameMax))
            fields.fail("name", "must be 1 to 60 letters, digits, '.', '-' or '_'");
        if (node.peerUrls.empty()) fields.fail("peerUrls", "must contain at least one URL");
        node.clientUrls = urlsIn(fields, "clientUrls");
        if (!fields.error.empty()) return bad(directory, fields.error);
        return node;
    }
    if (!validNodeName(node.name)) fields.fail("name", "must be 1 to 16 lowercase letters or digits");
    if (object.contains("listenPeerUrl")) {
        node.listenPeerUrl = fields.text("listenPeerUrl");
        if (!base::Url::parse(node.listenPeerUrl)) fields.fail("listenPeerUrl", "must be a URL");
    }
    if (object.contains("program")) node.program = fields.text("program");
    node.clientPort = static_cast<std::uint16_t>(fields.number("clientPort", 1, 65535));
    node.peerPort = static_cast<std::uint16_t>(fields.number("peerPort", 1, 65535));
    if (object.contains("knownPeerPort"))
        node.knownPeerPort = static_cast<std::uint16_t>(fields.number("knownPeerPort", 1, 65535));
    if (object.contains("rejoinsAsLearner")) node.rejoinsAsLearner = fields.flag("rejoinsAsLearner");
    if (!fields.error.empty()) return bad(directory, fields.error);
    node.dataDir = directory + "/" + node.name;
    return node;
}

base::Status checkDistinct(const ClusterSpec& spec) {
    std::set<std::string> names;
    std::set<std::uint64_t> ids;
    std::set<int> ports;
    for (const NodeSpec& node : spec.nodes) {
        if (!names.insert(node.name).second) return bad(spec.directory, "two nodes are named " + node.name);
        if (!ids.insert(node.id).second) return bad(spec.directory, "two nodes have the ID " + base::hexId(node.id));
        if (node.isForeign()) continue;
        for (const int port : {node.clientPort, node.peerPort}) {
            if (!ports.insert(port).second) {
                return bad(spec.directory, "port " + std::to_string(port) + " is used twice");
            }
        }
    }
    return {};
}

json joinedToJson(const JoinedCluster& joined) {
    json object = {{"clusterId", base::hexId(joined.clusterId)},  {"caFile", joined.credentials.caFile},
                   {"certFile", joined.credentials.certFile},     {"keyFile", joined.credentials.keyFile},
                   {"skipVerify", joined.credentials.skipVerify}, {"peerCaFile", joined.peerCaFile},
                   {"peerCertFile", joined.peerFiles.certFile},   {"peerKeyFile", joined.peerFiles.keyFile}};
    if (!joined.url.empty()) object["url"] = joined.url;
    return object;
}

JoinedCluster joinedFrom(const json& object, Fields& outer) {
    JoinedCluster joined;
    if (!object.is_object()) {
        outer.fail("joined", "must be an object");
        return joined;
    }
    Fields fields(object, "joined.");
    joined.clusterId = base::parseHexId(fields.text("clusterId")).value_or(0);
    if (joined.clusterId == 0) fields.fail("clusterId", "must be a cluster ID in hex");
    if (object.contains("url")) joined.url = fields.text("url");
    joined.credentials.caFile = fields.text("caFile");
    joined.credentials.certFile = fields.text("certFile");
    joined.credentials.keyFile = fields.text("keyFile");
    joined.credentials.skipVerify = fields.flag("skipVerify");
    joined.peerCaFile = fields.text("peerCaFile");
    joined.peerFiles.certFile = fields.text("peerCertFile");
    joined.peerFiles.keyFile = fields.text("peerKeyFile");
    if (outer.error.empty()) outer.error = fields.error;
    return joined;
}

// Files of earlier versions hold the requested settings, not the ones that etcd runs with.
void useEtcdSettings(ClusterSpec& spec) {
    if (!hasProxiedNode(spec)) return;
    spec.timing = etcdPace(spec.timing);
    spec.checkQuorum = true;
}

std::string loopbackUrl(bool tls, std::uint16_t port) {
    return (tls ? "https://127.0.0.1:" : "http://127.0.0.1:") + std::to_string(port);
}

}  // namespace

bool isPlainName(const std::string& name, std::size_t longest) {
    return !name.empty() && name.size() <= longest && name.front() != '-' &&
           name.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_") ==
               std::string::npos;
}

std::string NodeSpec::clientUrl() const {
    if (!clientUrls.empty()) return clientUrls.front();
    if (isForeign() || !peerUrls.empty()) return {};  // our learner has a URL only while it is supervised
    return loopbackUrl(tls, clientPort);
}
std::string NodeSpec::peerUrl() const {
    if (!listenPeerUrl.empty()) return listenPeerUrl;
    return peerUrls.empty() ? loopbackUrl(peerTls, peerPort) : peerUrls.front();
}
std::string NodeSpec::knownPeerUrl() const {
    return peerUrls.empty() ? loopbackUrl(peerTls, knownPeerPort != 0 ? knownPeerPort : peerPort) : peerUrls.front();
}

client::Credentials ClusterSpec::credentials() const {
    client::Credentials out = joined ? joined->credentials : client::Credentials();
    Login login = Logins::of(name);
    out.user = std::move(login.user);
    out.password = std::move(login.password);
    out.readOnly = joined && !writesAllowed;
    out.plainUnixSockets = joined && joined->hasLearner;
    if (joined) return out;
    if (tls == ClientTls::off) return out;
    out.caFile = caFiles(directory).certFile;
    if (tls != ClientTls::mutual) return out;
    const tls::CertificateFiles own = clientFiles(directory);
    out.certFile = own.certFile;
    out.keyFile = own.keyFile;
    return out;
}

const char* clientTlsName(ClientTls tls) {
    for (const auto& [each, name] : kClientTls)
        if (each == tls) return name;
    return "";
}

std::uint64_t memberId(const std::string& peerUrl, const std::string& token) {
    return base::memberId({peerUrl}, token);
}

std::string encodeSpec(const ClusterSpec& spec) {
    json nodes = json::array();
    for (const NodeSpec& node : spec.nodes) {
        nodes.push_back({{"name", node.name}, {"id", base::hexId(node.id)}});
        if (node.isForeign()) {
            nodes.back()["clientUrls"] = node.clientUrls;
        } else {
            nodes.back()["clientPort"] = node.clientPort;
            nodes.back()["peerPort"] = node.peerPort;
        }
        if (!node.peerUrls.empty()) nodes.back()["peerUrls"] = node.peerUrls;
        if (!node.listenPeerUrl.empty()) nodes.back()["listenPeerUrl"] = node.listenPeerUrl;
        if (node.engine != EngineKind::raftarium) nodes.back()["engine"] = engineOf(node.engine).name;
        if (!node.program.empty()) nodes.back()["program"] = node.program;
        if (node.knownPeerPort != 0) nodes.back()["knownPeerPort"] = node.knownPeerPort;
        if (node.rejoinsAsLearner) nodes.back()["rejoinsAsLearner"] = true;
    }
    json object = {{"format", kFormat},
                   {"formatVersion", kSpecFormatVersion},
                   {"name", spec.name},
                   {"token", spec.token},
                   {"pace", paceName(spec.pace)},
                   {"timing",
                    {{"heartbeatMs", spec.timing.heartbeatMs},
                     {"electionMs", spec.timing.electionMs},
                     {"linkDelayMs", spec.timing.linkDelayMs}}},
                   {"preVote", spec.preVote},
                   {"checkQuorum", spec.checkQuorum},
                   {"nodes", nodes}};
    if (spec.tls != ClientTls::off) object["tls"] = clientTlsName(spec.tls);
    if (spec.peerTls) object["peerTls"] = true;
    if (spec.joined) object["joined"] = joinedToJson(*spec.joined);
    if (!spec.instance.empty()) object["instance"] = spec.instance;
    if (!spec.instance.empty() || !spec.copiedFrom.empty()) object["copiedFrom"] = spec.copiedFrom;
    if (spec.quotaBytes != 0) object["quotaBytes"] = spec.quotaBytes;
    if (spec.snapshotCount != 0) object["snapshotCount"] = spec.snapshotCount;
    if (spec.corruptCheckMs != 0) object["corruptCheckMs"] = spec.corruptCheckMs;
    if (spec.scripted) object["scripted"] = true;
    if (!spec.logs.empty()) object["logs"] = spec.logs;
    if (spec.reconfigured) object["reconfigured"] = true;
    if (spec.nextNode != 0) object["nextNode"] = spec.nextNode;
    if (!spec.missingRule.empty()) object["missingRule"] = spec.missingRule;
    if (spec.ruleIsBack) object["ruleIsBack"] = true;
    return object.dump(2) + "\n";
}

base::Result<ClusterSpec> decodeSpec(const std::string& text, const std::string& directory) {
    if (auto limits = base::checkJsonLimits(text); !limits) return bad(directory, limits.error().text);
    const json object = base::parseLimitedJson<json>(text);
    if (!object.is_object()) return bad(directory, "not a JSON object");
    Fields fields(object, "");
    if (fields.text("format") != kFormat) return bad(directory, "not a Raftarium cluster file");
    const std::int64_t version = fields.number("formatVersion", 1, UINT32_MAX);
    if (fields.error.empty() && version > kSpecFormatVersion) {
        return base::sayError(base::Errc::unimplemented,
                              {RAFTARIUM_TEXT("Control",
                                              "{0} was written by a newer version of Raftarium (format {1}; this "
                                              "version supports up to {2}): update Raftarium"),
                               {specFile(directory), version, kSpecFormatVersion}});
    }
    ClusterSpec spec;
    spec.directory = directory;
    spec.name = fields.text("name");
    spec.token = fields.text("token");
    if (spec.token.empty()) fields.fail("token", "must not be empty");
    const auto pace = pacePreset(fields.text("pace"));
    if (!pace) fields.fail("pace", "must be classroom, paper or etcd");
    spec.pace = pace.value_or(PacePreset::classroom);
    spec.preVote = fields.flag("preVote");
    spec.checkQuorum = fields.flag("checkQuorum");
    if (object.contains("tls")) {
        const std::string word = fields.text("tls");
        const auto known = std::find_if(std::begin(kClientTls), std::end(kClientTls),
                                        [&](const auto& each) { return word == each.second; });
        if (known == std::end(kClientTls))
            fields.fail("tls", "must be off, server or mutual");
        else
            spec.tls = known->first;
    }
    if (object.contains("peerTls")) spec.peerTls = fields.flag("peerTls");
    if (object.contains("joined")) spec.joined = joinedFrom(object["joined"], fields);
    if (object.contains("instance")) spec.instance = fields.text("instance");
    if (object.contains("copiedFrom")) spec.copiedFrom = fields.text("copiedFrom");
    if (object.contains("quotaBytes")) spec.quotaBytes = fields.number("quotaBytes", 0, INT64_MAX);
    if (object.contains("snapshotCount")) spec.snapshotCount = fields.number("snapshotCount", 0, kSnapshotCountMax);
    if (object.contains("corruptCheckMs")) spec.corruptCheckMs = fields.number("corruptCheckMs", 0, INT64_MAX);
    if (object.contains("scripted")) spec.scripted = fields.flag("scripted");
    if (object.contains("logs")) spec.logs = fields.text("logs");
    // Only in specs of clusters whose members have changed.
    if (object.contains("reconfigured")) spec.reconfigured = fields.flag("reconfigured");
    if (object.contains("missingRule")) {
        spec.missingRule = fields.text("missingRule");
        if (!isPlainName(spec.missingRule, kRuleNameMax)) fields.fail("missingRule", "must be the name of a rule");
    }
    if (object.contains("ruleIsBack")) spec.ruleIsBack = fields.flag("ruleIsBack");
    if (object.contains("nextNode"))
        spec.nextNode = static_cast<std::uint32_t>(fields.number("nextNode", 0, 1'000'000));
    if (!fields.error.empty()) return bad(directory, fields.error);
    if (auto named = checkClusterName(spec.name); !named) return bad(directory, named.error().text);

    const auto timing = object.find("timing");
    if (timing == object.end() || !timing->is_object()) return bad(directory, "field timing must be an object");
    Fields times(*timing, "timing.");
    spec.timing.heartbeatMs = times.number("heartbeatMs", 1, INT32_MAX);
    spec.timing.electionMs = times.number("electionMs", 1, INT32_MAX);
    spec.timing.linkDelayMs = times.number("linkDelayMs", 0, INT32_MAX);
    if (!times.error.empty()) return bad(directory, times.error);
    if (auto checked = checkPace(spec.timing); !checked) return bad(directory, checked.error().text);

    const auto nodes = object.find("nodes");
    if (nodes == object.end() || !nodes->is_array() || nodes->empty() || nodes->size() > kNodesMax) {
        return bad(directory, "field nodes must be a list of 1 to 9 nodes");
    }
    for (const json& entry : *nodes) {
        auto node = decodeNode(entry, spec.nodes.size(), directory);
        if (!node) return node.error();
        node->tls = spec.tls != ClientTls::off;
        node->peerTls = spec.peerTls;
        if (node->isForeign() && !spec.joined)
            return bad(directory, node->name + " is marked as foreign, but this is not a joined cluster");
        spec.nodes.push_back(std::move(*node));
    }
    if (auto distinct = checkDistinct(spec); !distinct) return distinct.error();
    useEtcdSettings(spec);
    return spec;
}

base::Result<ClusterSpec> readSpec(const std::string& directory) {
    std::ifstream in(specFile(directory), std::ios::binary);
    if (!in) {
        if (errno == ENOENT || errno == ENOTDIR) {
            return base::sayError(base::Errc::notFound,
                                  {RAFTARIUM_TEXT("Control", "there is no cluster in {0}"), {directory}});
        }
        return ioError("cannot read " + specFile(directory), errno);
    }
    TextBlocks blocks(in);
    std::string text;
    for (auto block = blocks.next(); !block.empty() && text.size() <= base::kJsonBytesMax; block = blocks.next())
        text += block;
    return decodeSpec(text, directory);
}

base::Status writeSpec(const ClusterSpec& spec) {
    return os::writeTextAtomically(specFile(spec.directory), encodeSpec(spec), {.durable = true, .isPrivate = true});
}

}  // namespace raftarium::control
