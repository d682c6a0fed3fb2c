// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/web/classroom/screen.h"

#include "cluster/web/page/browser_encoding.h"

namespace raftarium::classroom {

std::string screenJson(const Screen& screen) {
    using nlohmann::ordered_json;
    ordered_json out{{"title", page::textJson(screen.title)}, {"caption", page::textJson(screen.caption)},
                     {"view", page::viewJson(screen.view)},   {"finished", screen.finished},
                     {"reviewing", screen.reviewing},         {"task", screen.task},
                     {"besideEtcd", screen.besideEtcd},       {"noPicture", screen.noPicture}};
    if (const auto& question = screen.question) {
        ordered_json& asked = out["question"] = {{"id", question->id},       {"number", question->number},
                                                 {"count", question->count}, {"text", page::textJson(question->text)},
                                                 {"open", question->open},   {"earlier", question->earlier}};
        for (const base::LocalizedText& choice : question->choices) asked["choices"].push_back(page::textJson(choice));
        if (!question->open) asked["totals"] = question->totals;
        if (!question->open && question->right) asked["right"] = *question->right;
    }
    return out.dump(-1, ' ', false, ordered_json::error_handler_t::replace);
}

std::string revealedJson(const RevealedLesson& lesson) {
    using nlohmann::ordered_json;
    ordered_json out{{"id", lesson.id}, {"title", page::textJson(lesson.title)}, {"questions", ordered_json::array()}};
    for (const RevealedQuestion& question : lesson.questions) {
        ordered_json& added =
            out["questions"].emplace_back(ordered_json{{"number", question.number},
                                                       {"text", page::textJson(question.text)},
                                                       {"right", question.right},
                                                       {"explanation", page::textJson(question.explanation)}});
        for (const base::LocalizedText& choice : question.choices) added["choices"].push_back(page::textJson(choice));
    }
    return out.dump(-1, ' ', false, ordered_json::error_handler_t::replace);
}

}  // namespace raftarium::classroom
