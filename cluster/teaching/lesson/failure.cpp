// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/failure.h"

#include "cluster/common/base/catalog.h"

#include <utility>

namespace raftarium::lesson {
namespace {

base::LocalizedText withAdvice(const base::LocalizedText& problem) {
    return base::localize(RAFTARIUM_TEXT("Course", "{0} {1}"),
                          {problem, base::localize(RAFTARIUM_TEXT("Course", "Click “Reset this step” to go on."))});
}

// Most errors come from a node and exist only in English, so other languages name the kind of error.
base::TextTemplate kindOfError(base::Errc code) {
    switch (code) {
        case base::Errc::unavailable:
            return RAFTARIUM_TEXT("Course", "the cluster or node is unavailable");
        case base::Errc::timeout:
            return RAFTARIUM_TEXT("Course", "no response arrived in time");
        case base::Errc::notFound:
            return RAFTARIUM_TEXT("Course", "its target was not found");
        case base::Errc::noSpace:
            return RAFTARIUM_TEXT("Course", "the store is full");
        case base::Errc::ioError:
        case base::Errc::corruption:
            return RAFTARIUM_TEXT("Course", "data could not be read or written");
        default:
            return RAFTARIUM_TEXT("Course", "the cluster cannot run it right now");
    }
}

std::string detailOf(const Command& command, const std::string& reason) {
    return "line " + std::to_string(command.fileLine) + ", \"" + command.line + "\": " + reason;
}

}  // namespace

Failure conditionNotMet(std::string detail) {
    return {withAdvice(
                base::localize(RAFTARIUM_TEXT("Course", "The cluster did not reach the state that this step needs."))),
            std::move(detail)};
}

Failure solutionDidNotWork(std::string detail) {
    return {withAdvice(base::localize(RAFTARIUM_TEXT("Course", "The solution ran, but did not complete the task."))),
            std::move(detail)};
}

Failure missingValue(const Expression& expression, std::string detail) {
    return {withAdvice(base::localize(RAFTARIUM_TEXT("Course", "This step needs “{0}”, but there is none right now."),
                                      {expression.text()})),
            std::move(detail)};
}

Failure invalidValue(const Command& command, const base::Error& error) {
    return {withAdvice(base::localize(
                RAFTARIUM_TEXT("Course", "The command “{0}” needs a non-negative integer, but got another value."),
                {command.line})),
            detailOf(command, error.text)};
}

Failure commandFailed(const Command& command, const base::Error& error) {
    std::string reason = error.text;
    while (reason.ends_with('.') || reason.ends_with('\n')) reason.pop_back();
    base::LocalizedText cause = base::localize(kindOfError(error.code));
    if (!reason.empty()) cause.en = reason;
    return {
        withAdvice(base::localize(RAFTARIUM_TEXT("Course", "The command “{0}” failed: {1}."), {command.line, cause})),
        detailOf(command, error.text)};
}

Failure commandSucceeded(const Command& command) {
    return {withAdvice(base::localize(
                RAFTARIUM_TEXT("Course", "The command “{0}” should have failed, but it succeeded."), {command.line})),
            detailOf(command, "\"" + command.line + "\" succeeded, but was expected to fail")};
}

Failure noSingleAnswer(std::size_t correctChoices) {
    return {correctChoices == 0
                ? withAdvice(base::localize(RAFTARIUM_TEXT(
                      "Course", "None of the answers that the lesson expected matches what happened in the cluster.")))
                : withAdvice(base::localize(RAFTARIUM_TEXT(
                      "Course", "More than one answer to this question matches what happened in the cluster."))),
            std::to_string(correctChoices) + " choices are correct, but exactly one must be"};
}

}  // namespace raftarium::lesson
