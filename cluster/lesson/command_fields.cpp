// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/command_fields.h"

#include "cluster/control/action/action_words.h"

#include <type_traits>

namespace raftarium::lesson {
namespace {

// This is a visitor for control::describe().
struct FieldCollector : control::NoFields {
    CommandFields& out;

    explicit FieldCollector(CommandFields& fields) : out(fields) {}
    void addNode(std::string& field) {
        out.strings.push_back(&field);
        out.nodes.push_back(&field);
    }

    void node(const char*, const char*, std::string& field) { addNode(field); }
    void nodeOption(const char*, const char*, const char*, std::string& field) { addNode(field); }
    void name(const char*, const char*, std::string& field) { out.strings.push_back(&field); }
    void bytes(const char*, const char*, std::string& field) { out.strings.push_back(&field); }
    void time(const char*, const char*, std::int64_t& field) { out.numbers.emplace_back(&field); }
    void timeOption(const char*, const char*, const char*, std::int64_t& field) { out.numbers.emplace_back(&field); }
    void numberOption(const char*, const char*, const char*, std::int64_t& field) { out.numbers.emplace_back(&field); }
    void share(const char*, const char*, double& field) { out.numbers.emplace_back(&field); }
    void groups(const char*, const char*, std::vector<std::vector<std::string>>& all) {
        for (std::vector<std::string>& group : all)
            for (std::string& field : group) addNode(field);
    }
    void held(const char*, const char*, control::HeldName& message) {
        addNode(message.node);
        out.numbers.insert(out.numbers.end(), {&message.counter, &message.incarnation});
    }
    void pace(const char*, const char*, control::PaceSpec& field) {
        out.numbers.insert(out.numbers.end(), {&field.heartbeatMs, &field.electionMs, &field.linkDelayMs});
    }
    void keys(const char*, const char*, std::vector<control::KeySet>& sets) {
        for (control::KeySet& set : sets) out.strings.push_back(&set.key);
    }
};

}  // namespace

CommandFields::CommandFields(CommandBody& body) {
    if (auto* action = std::get_if<control::Action>(&body)) {
        FieldCollector collector(*this);
        std::visit([&collector](auto& kind) { control::describe(kind, collector); },
                   static_cast<control::ActionVariant&>(*action));
    } else if (auto* play = std::get_if<PlaySchedule>(&body)) {
        numbers = {&play->steps};
    } else if (auto* request = std::get_if<ClientRequest>(&body)) {
        nodes = {&request->node};
        strings = {&request->node,   &request->name,     &request->key,    &request->value,  &request->role,
                   &request->asUser, &request->password, &request->client, &request->leaseId};
        numbers = {&request->number, &request->bytes, &request->revision};
        for (auto& [key, value] : request->writes) strings.insert(strings.end(), {&key, &value});
        if (request->compare) {
            strings.push_back(&request->compare->first);
            numbers.emplace_back(&request->compare->second);
        }
    }
}

double CommandFields::number(std::size_t index) const {
    return std::visit([](const auto* field) { return static_cast<double>(*field); }, numbers[index]);
}

void CommandFields::setNumber(std::size_t index, double value) const {
    std::visit([value](auto* field) { *field = static_cast<std::remove_pointer_t<decltype(field)>>(value); },
               numbers[index]);
}

}  // namespace raftarium::lesson
