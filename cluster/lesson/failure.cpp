// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/failure.h"

#include <utility>

namespace raftarium::lesson {
namespace {

base::LocalizedText withAdvice(const std::string& english, const std::string& chinese) {
    return {english + " Undo any changes you made to the cluster and try again, or restart the lesson.",
            chinese + "如果你改动过集群，请先恢复原状再重试，或者重新开始这一课。"};
}

// Trying again cannot help once the step's commands have run.
base::LocalizedText withRestartAdvice(const std::string& english, const std::string& chinese) {
    return {english + " Restart the lesson; if this happens again, tell its author.",
            chinese + "请重新开始这一课；如果问题再次出现，请告诉课程作者。"};
}

// Most errors come from a node and exist only in English, so the Chinese message names the kind of error.
const char* chineseReason(base::Errc code) {
    switch (code) {
        case base::Errc::unavailable:
            return "集群或节点暂时不可用";
        case base::Errc::timeout:
            return "没有及时收到应答";
        case base::Errc::notFound:
            return "找不到要操作的对象";
        case base::Errc::noSpace:
            return "存储空间已满";
        case base::Errc::ioError:
        case base::Errc::corruption:
            return "读写数据时出错";
        default:
            return "集群在当前状态下无法执行这条命令";
    }
}

std::string detailOf(const Command& command, const std::string& reason) {
    return "line " + std::to_string(command.fileLine) + ", \"" + command.line + "\": " + reason;
}

}  // namespace

Failure conditionNotMet(std::string detail) {
    return {withAdvice("The cluster did not reach the state that this step needs.", "集群没有达到这一步需要的状态。"),
            std::move(detail)};
}

Failure solutionDidNotWork(std::string detail) {
    return {withAdvice("The solution ran, but did not complete the task.", "示范操作已经执行，但任务没有完成。"),
            std::move(detail)};
}

Failure missingValue(const Expression& expression, std::string detail) {
    return {withAdvice("This step needs “" + expression.text() + "”, but there is none right now.",
                       "这一步需要“" + expression.text() + "”，但现在找不到。"),
            std::move(detail)};
}

Failure invalidValue(const Command& command, const base::Error& error) {
    return {withRestartAdvice("The command “" + command.line + "” needs a non-negative integer, but got another value.",
                              "命令“" + command.line + "”需要非负整数，得到的却是别的值。"),
            detailOf(command, error.text)};
}

Failure commandFailed(const Command& command, const base::Error& error) {
    std::string reason = error.text;
    while (reason.ends_with('.') || reason.ends_with('\n')) reason.pop_back();
    return {withAdvice("The command “" + command.line + "” failed" + (reason.empty() ? "." : ": " + reason + "."),
                       "命令“" + command.line + "”没有成功：" + chineseReason(error.code) + "。"),
            detailOf(command, error.text)};
}

Failure commandSucceeded(const Command& command) {
    return {withAdvice("The command “" + command.line + "” should have failed, but it succeeded.",
                       "命令“" + command.line + "”本应失败，却成功了。"),
            detailOf(command, "\"" + command.line + "\" succeeded, but was expected to fail")};
}

Failure noSingleAnswer(std::size_t correctChoices) {
    return {correctChoices == 0
                ? withRestartAdvice("None of the answers to this question matches what happened in the cluster.",
                                    "这道题没有一个选项符合集群里发生的情况。")
                : withRestartAdvice("More than one answer to this question matches what happened in the cluster.",
                                    "这道题有不止一个选项符合集群里发生的情况。"),
            std::to_string(correctChoices) + " choices are correct, but exactly one must be"};
}

}  // namespace raftarium::lesson
