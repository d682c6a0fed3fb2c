// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "tests/web/page/page_tools.h"

#include "cluster/observe/trace/time_range_copy.h"
#include "cluster/observe/trace/trace_in_memory.h"
#include "tests/runner/paths.h"

#include <QDebug>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>

namespace raftarium::test {

namespace {

QByteArray outputOf(const QString& program, const QStringList& arguments, const QByteArray& input) {
    QProcess process;
    process.start(program, arguments);
    process.write(input);
    process.closeWriteChannel();
    if (!process.waitForFinished(120'000) || process.exitCode() != 0) qWarning() << process.readAllStandardError();
    return process.readAllStandardOutput();
}

}  // namespace

bool saveFile(const QString& path, const std::string& bytes) {
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(bytes.data(), static_cast<qint64>(bytes.size())) > 0;
}

QJsonObject browse(const QString& page, const QStringList& expressions, const QString& size,
                   const QStringList& options) {
    const QByteArray input = QJsonDocument(QJsonArray::fromStringList(expressions)).toJson();
    const QStringList arguments{test::sourcePath("tests/web/page/browse.py"), "file://" + page, "--size", size};
    return QJsonDocument::fromJson(outputOf(buildPath("tests/python3"), arguments + options, input)).object();
}

QByteArrayList nativeAnswers(const QString& recording, std::int64_t beginNs, const QByteArray& queries) {
    // The player reads only uncompressed recordings.
    const QString plain = recording + ".plain";
    std::string bytes;
    const auto reader = observe::TraceReader::open(recording.toStdString());
    if (!reader || !observe::copyTimeRange(**reader, {}, {}, observe::createMemoryWriter(bytes, (*reader)->head())) ||
        !saveFile(plain, bytes))
        return {};
    return outputOf(test::buildPath("tests/answer_states"), {plain, QString::number(beginNs)}, queries)
        .trimmed()
        .split('\n');
}

}  // namespace raftarium::test
