// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/session/models/text/fate_text.h"

#include "cluster/observe/entry_fate.h"
#include "gui/session/models/text/say.h"

#include <QCoreApplication>

namespace raftarium::gui {

QString fateSentence(const KnownFate& fate) {
    using inspect::RecordFate, telemetry::EntryFate;
    const auto asOnStage = [](EntryFate each) {
        return QCoreApplication::translate("Fate", "%1.").arg(say(observe::fateText(each)));
    };
    switch (fate.kind()) {
        case RecordFate::committed:
            return asOnStage(EntryFate::committed);
        case RecordFate::lost:
            return asOnStage(EntryFate::superseded);
        case RecordFate::overwritten:
            return fate.reported ? asOnStage(EntryFate::overwritten)
                                 : QCoreApplication::translate("Fate", "Overwritten by a later leader.");
        case RecordFate::overwrittenHere:
            return fate.reported == EntryFate::committed
                       ? QCoreApplication::translate("Fate", "Overwritten here, but another node’s copy is committed.")
                       : QCoreApplication::translate("Fate",
                                                     "Overwritten here. Nothing is committed in its place yet.");
        case RecordFate::writtenAgain:
            return QCoreApplication::translate("Fate", "Written again later.");
        case RecordFate::open:
            break;
    }
    return fate.reported ? asOnStage(EntryFate::open)
                         : QCoreApplication::translate("Fate", "This WAL does not show whether it was committed.");
}

}  // namespace raftarium::gui
