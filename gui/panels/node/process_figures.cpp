// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/node/process_figures.h"

#include "cluster/common/os/process_stat.h"
#include "cluster/control/spec/paths.h"

#include <QFile>

#include <algorithm>
#include <unistd.h>

namespace raftarium::gui {

namespace {

constexpr qint64 kOutputBytes = 32 * 1024;

QByteArray procContent(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QString outputTail(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) return {};
    const qint64 from = std::max<qint64>(0, file.size() - kOutputBytes);
    file.seek(from);
    QByteArray text = file.read(kOutputBytes);
    if (from > 0) text = text.mid(text.indexOf('\n') + 1);  // whole lines
    return QString::fromUtf8(text).trimmed();
}

}  // namespace

std::optional<ProcessFigures> readProcess(int pid) {
    const auto process = os::readProcessStat(pid);
    const QList<QByteArray> uptime = procContent(QStringLiteral("/proc/uptime")).split(' ');
    if (!process || uptime.isEmpty()) return std::nullopt;
    const qint64 ticks = std::max<qint64>(1, ::sysconf(_SC_CLK_TCK));
    const auto milliseconds = [ticks](std::uint64_t count) { return static_cast<qint64>(count) * 1000 / ticks; };
    ProcessFigures figures;
    figures.upMs = static_cast<qint64>(uptime.front().toDouble() * 1000) - milliseconds(process->startTicks);
    figures.upMs = std::max<qint64>(0, figures.upMs);
    figures.residentBytes = static_cast<qint64>(process->residentPages) * ::sysconf(_SC_PAGESIZE);
    figures.cpuMs = milliseconds(process->userTicks + process->systemTicks);
    return figures;
}

MemberFiles readMemberFiles(const QString& dataDir, const QString& outputFile) {
    return {static_cast<std::int64_t>(control::diskUse(dataDir.toStdString())), outputTail(outputFile)};
}

}  // namespace raftarium::gui
