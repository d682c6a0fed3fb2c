// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/socket/rewind_protocol.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/control/socket/text_json.h"

#include <nlohmann/json.hpp>

namespace raftarium::control {

nlohmann::json pastToJson(const Past& past) {
    nlohmann::json object{
        {"rewindable", past.rewindable}, {"seed", past.seed},           {"originNs", past.originNs},
        {"beginNs", past.beginNs},       {"restart", past.restart},     {"resumed", past.resumed},
        {"keptBranch", past.keptBranch}, {"recording", past.recording}, {"branches", nlohmann::json::array()}};
    object["customTitle"] = past.customTitle;
    if (past.cutoff) object["cutoff"] = {{"atNs", past.cutoff->atNs}, {"reason", past.cutoff->reason}};
    for (const Branch& branch : past.branches)
        object["branches"].push_back({{"number", branch.number},
                                      {"name", branch.name},
                                      {"originNs", branch.originNs},
                                      {"forkNs", branch.forkNs},
                                      {"endNs", branch.endNs},
                                      {"seed", branch.seed},
                                      {"directory", branch.directory},
                                      {"difference", textToJson(branch.difference)},
                                      {"currentRunDifference", textToJson(branch.currentRunDifference)},
                                      {"customTitle", branch.customTitle}});
    return object;
}

base::Result<Past> pastFromJson(const nlohmann::json& object) {
    try {
        Past past;
        object.at("rewindable").get_to(past.rewindable);
        object.at("seed").get_to(past.seed);
        object.at("originNs").get_to(past.originNs);
        object.at("beginNs").get_to(past.beginNs);
        object.at("restart").get_to(past.restart);
        object.at("resumed").get_to(past.resumed);
        object.at("keptBranch").get_to(past.keptBranch);
        object.at("recording").get_to(past.recording);
        object.at("customTitle").get_to(past.customTitle);
        if (const auto cutoff = object.find("cutoff"); cutoff != object.end())
            past.cutoff = {cutoff->at("atNs").get<base::Nanoseconds>(), cutoff->at("reason").get<Cutoff::Reason>()};
        for (const nlohmann::json& stored : object.at("branches")) {
            Branch& branch = past.branches.emplace_back();
            stored.at("number").get_to(branch.number);
            stored.at("name").get_to(branch.name);
            stored.at("originNs").get_to(branch.originNs);
            stored.at("forkNs").get_to(branch.forkNs);
            stored.at("endNs").get_to(branch.endNs);
            stored.at("seed").get_to(branch.seed);
            stored.at("directory").get_to(branch.directory);
            branch.difference = textFromJson(stored.at("difference")).value_or(base::Text());
            branch.currentRunDifference = textFromJson(stored.at("currentRunDifference")).value_or(base::Text());
            stored.at("customTitle").get_to(branch.customTitle);
        }
        return past;
    } catch (const nlohmann::json::exception& error) {
        return base::sayError(
            base::Errc::internal,
            {RAFTARIUM_TEXT("Control", "cannot read the supervisor's response: {0}"), {error.what()}});
    }
}

std::optional<base::Result<nlohmann::json>> answerRewindRequest(Cluster& cluster, const nlohmann::json& request) {
    using Response = base::Result<nlohmann::json>;
    const auto op = request.at("op").get<std::string>();
    base::Status status;
    if (op == "past") {
        const auto past = cluster.past();
        return past ? Response(nlohmann::json{{"ok", true}, {"past", pastToJson(*past)}}) : Response(past.error());
    }
    if (op == "rewind")
        status = cluster.rewind({request.at("toNs").get<base::Nanoseconds>(), request.at("branch").get<int>(),
                                 request.at("mayUndoOthersWrites").get<bool>(), request.at("restart").get<bool>()});
    else if (op == "deleteBranch")
        status = cluster.deleteBranch(request.at("number").get<int>());
    else if (op == "renameBranch")
        status = cluster.renameBranch(request.at("number").get<int>(),
                                      base::bytesOfText(request.at("title").get<std::string>()).value_or(""));
    else if (op == "save")
        status = cluster.saveSituation(base::bytesOfText(request.at("file").get<std::string>()).value_or(""));
    else
        return std::nullopt;
    return status ? Response(nlohmann::json{{"ok", true}}) : Response(status.error());
}

}  // namespace raftarium::control
