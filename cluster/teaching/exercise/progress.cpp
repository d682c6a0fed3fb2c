// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/exercise/progress.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/json_limits.h"
#include "cluster/common/os/atomic_write.h"
#include "cluster/control/controller.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/text_blocks.h"

#include <absl/strings/escaping.h>
#include <nlohmann/json.hpp>

#include <cerrno>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <thread>
#include <unistd.h>

namespace raftarium::exercise {
namespace progress_file {
namespace {

using nlohmann::json;

constexpr std::chrono::hours kKeptFor{24};
constexpr std::chrono::seconds kFlushTimeout{30};
constexpr std::chrono::milliseconds kFlushPollInterval{10};
constexpr char kFlushRequestPrefix[] = "flush-";

std::filesystem::path attemptsDirectory() {
    return std::filesystem::path(control::clustersDirectory()).parent_path() / "attempts";
}
std::string fileIn(const std::string& directory) { return directory + "/progress.json"; }
bool isAlive(const std::string& directory) { return control::ClusterLock::holder(directory).held; }

std::vector<std::filesystem::path> endedAttempts() {
    std::vector<std::filesystem::path> directories;
    std::error_code error;
    for (std::filesystem::directory_iterator it(attemptsDirectory(), error), end; !error && it != end;
         it.increment(error))
        if (!isAlive(it->path())) directories.push_back(it->path());
    return directories;
}

json textToJson(const LocalizedText& words) {
    json out = words.translations();
    out[std::string(base::kEnglish)] = words.en;
    return out;
}

LocalizedText textFromJson(const json& object) {
    LocalizedText words;
    for (const auto& item : object.items()) words.set(item.key(), item.value().get<std::string>());
    return words;
}

// Digests are binary, and paths and names need not be UTF-8.
std::string bytesFromJson(const json& hex) {
    const auto& digits = hex.get_ref<const std::string&>();
    std::string bytes;
    for (std::size_t i = 0; i + 1 < digits.size(); i += 2)
        bytes += static_cast<char>(base::parseHexId(digits.substr(i, 2)).value_or(0));
    return bytes;
}

json toJson(const Progress& progress) {
    json hints = json::array(), goals = json::array();
    for (const LocalizedText& hint : progress.hints) hints.push_back(textToJson(hint));
    for (const GoalResult& goal : progress.goals)
        goals.push_back({{"goal", textToJson(goal.goal)},
                         {"reason", textToJson(goal.reason)},
                         {"points", goal.points},
                         {"reached", goal.reached},
                         {"reachedNs", goal.reachedNs}});
    const Seal& seal = progress.seal;
    return {{"phase", static_cast<int>(progress.phase)},
            {"recording", absl::BytesToHexString(progress.recording)},
            {"exercise", absl::BytesToHexString(seal.exercise)},
            {"fingerprint", absl::BytesToHexString(seal.fingerprint)},
            {"goalsDigest", absl::BytesToHexString(seal.goalsDigest)},
            {"student", absl::BytesToHexString(seal.student)},
            {"startNs", seal.startNs},
            {"endNs", progress.endNs},
            {"title", textToJson(progress.title)},
            {"task", textToJson(progress.task)},
            {"hints", hints},
            {"forbidden", progress.forbidden},
            {"goals", goals},
            {"violation", textToJson(progress.violation)}};
}

// Throws if a field is missing or has the wrong type.
Progress fromJson(const json& in) {
    Progress progress;
    progress.phase = static_cast<Progress::Phase>(in.at("phase").get<int>());
    progress.recording = bytesFromJson(in.at("recording"));
    progress.seal.exercise = bytesFromJson(in.at("exercise"));
    progress.seal.fingerprint = bytesFromJson(in.at("fingerprint"));
    progress.seal.goalsDigest = bytesFromJson(in.at("goalsDigest"));
    progress.seal.student = bytesFromJson(in.at("student"));
    in.at("startNs").get_to(progress.seal.startNs);
    in.at("endNs").get_to(progress.endNs);
    progress.title = textFromJson(in.at("title"));
    progress.task = textFromJson(in.at("task"));
    for (const json& hint : in.at("hints")) progress.hints.push_back(textFromJson(hint));
    in.at("forbidden").get_to(progress.forbidden);
    for (const json& goal : in.at("goals"))
        progress.goals.push_back({textFromJson(goal.at("goal")), textFromJson(goal.at("reason")),
                                  goal.at("points").get<int>(), goal.at("reached").get<bool>(), std::string(),
                                  goal.at("reachedNs").get<observe::TimeNs>()});
    progress.violation = textFromJson(in.at("violation"));
    return progress;
}

base::Result<Progress> read(const std::filesystem::path& directory) {
    const std::string cluster = directory.filename();
    const auto text = control::readText(fileIn(directory));
    if (!text) return base::Error{base::Errc::notFound, "cluster " + cluster + " does not belong to an exercise"};
    try {
        Progress progress = fromJson(base::parseLimitedJson<json>(*text));
        progress.cluster = cluster;
        return progress;
    } catch (const json::exception& error) {
        return base::Error{base::Errc::corruption, fileIn(directory) + " is damaged: " + error.what()};
    }
}

base::Status write(const std::string& directory, const Progress& progress) {
    const std::string text = toJson(progress).dump(-1, ' ', false, json::error_handler_t::replace);
    return os::writeTextAtomically(fileIn(directory), text);
}

// A request is an empty file, which the attempt deletes once its recording has all events up to then. An attempt that
// has finished or crashed records nothing more.
base::Status requestFlush(const std::string& cluster) {
    const std::filesystem::path request =
        attemptsDirectory() / cluster / (kFlushRequestPrefix + std::to_string(::gettid()));
    if (!std::ofstream(request)) return control::ioError("cannot create " + request.string(), errno);
    const auto isWorking = [&cluster] {
        const auto progress = readProgress(cluster);
        return progress && progress->phase == Progress::Phase::working;
    };
    std::error_code error;
    for (std::chrono::milliseconds left = kFlushTimeout; std::filesystem::exists(request, error) && isWorking();
         left -= kFlushPollInterval) {
        if (left.count() <= 0)
            return base::sayError(
                base::Errc::timeout,
                {RAFTARIUM_TEXT("Course", "the exercise has not recorded its latest events for 30 seconds: try again"),
                 {}});
        std::this_thread::sleep_for(kFlushPollInterval);
    }
    return {};
}

// Unfinished attempts are kept, because recoverAttempts() needs their seals.
void deleteOldAttempts() {
    for (const std::filesystem::path& directory : endedAttempts()) {
        std::error_code error;
        const auto changed = std::filesystem::last_write_time(directory, error);
        if (error || changed + kKeptFor > std::filesystem::file_time_type::clock::now()) continue;
        if (const auto progress = read(directory); !progress || progress->phase != Progress::Phase::working)
            std::filesystem::remove_all(directory, error);
    }
}

}  // namespace
}  // namespace progress_file

base::Result<ProgressFile> ProgressFile::create(const std::string& cluster) {
    progress_file::deleteOldAttempts();
    const std::string directory = progress_file::attemptsDirectory() / cluster;
    if (auto made = control::makeDirectory(directory); !made) return made.error();
    auto lock = control::ClusterLock::acquire(directory);
    if (!lock) return lock.error();
    return ProgressFile(directory, std::move(*lock));
}

base::Status ProgressFile::write(const Progress& progress) const { return progress_file::write(m_directory, progress); }

void ProgressFile::discard() const {
    std::error_code ignored;
    std::filesystem::remove_all(m_directory, ignored);
}

void ProgressFile::serveFlushRequests(const std::function<bool()>& flush) const {
    std::vector<std::filesystem::path> requests;
    std::error_code ignored;
    for (const auto& entry : std::filesystem::directory_iterator(m_directory, ignored))
        if (entry.path().filename().string().starts_with(progress_file::kFlushRequestPrefix))
            requests.push_back(entry.path());
    if (requests.empty() || !flush()) return;
    for (const std::filesystem::path& request : requests) std::filesystem::remove(request, ignored);
}

base::Result<Progress> readProgress(const std::string& cluster) {
    if (auto checked = control::checkClusterName(cluster); !checked)
        return base::Error{base::Errc::notFound, checked.error().text};
    const std::filesystem::path directory = progress_file::attemptsDirectory() / cluster;
    const bool alive = progress_file::isAlive(directory);  // checked first, so that the final write is not missed
    auto progress = progress_file::read(directory);
    if (progress && !alive) progress->phase = Progress::Phase::finished;
    return progress;
}

base::Status saveSubmission(const Progress& progress, const std::string& path) {
    if (progress.seal.startNs == 0) return base::Error{base::Errc::unavailable, "the exercise has not started yet"};
    if (progress.phase != Progress::Phase::finished)
        if (auto flushed = progress_file::requestFlush(progress.cluster); !flushed) return flushed;
    return saveSealedCopy(progress.recording, progress.seal, path);
}

std::vector<Progress> recoverAttempts() {
    std::vector<Progress> recovered;
    for (const std::filesystem::path& directory : progress_file::endedAttempts()) {
        auto progress = progress_file::read(directory);
        if (!progress) continue;
        (void)control::destroyCluster(progress->cluster);  // usually it is gone already
        if (progress->phase == Progress::Phase::finished) continue;
        const bool sealed =
            progress->phase == Progress::Phase::working && sealInPlace(progress->recording, progress->seal).ok();
        progress->phase = Progress::Phase::finished;
        if (progress_file::write(directory, *progress) && sealed) recovered.push_back(std::move(*progress));
    }
    return recovered;
}

}  // namespace raftarium::exercise
