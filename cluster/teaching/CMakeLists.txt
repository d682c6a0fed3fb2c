# SPDX-License-Identifier: Apache-2.0
# The course: schedules, lessons, puzzles and graded exercises.
add_subdirectory(schedule)
add_subdirectory(laboratory)
add_subdirectory(lesson)
add_subdirectory(exercise)
add_subdirectory(course)
