# Writers of what a suite came to: for people, for CI, for programs.
zlib_dep = dependency('zlib')
story_source = files('story/causes.c', 'story/decision_records.c',
  'story/fault_words.c', 'story/follow.c',
  'story/clues.c', 'story/lasting_errors.c', 'story/lost_item.c', 'story/missed_decisions.c',
  'story/open_waits.c', 'story/blame.c', 'story/id_trail.c', 'story/named_id.c',
  'story/missing_sync.c',
  'story/suspect_files.c', 'story/impossible_read.c', 'story/stopped_calls.c',
  'story/run_phases.c', 'story/sentences.c',
  'story/outcome_words.c',
  'story/client_operations.c', 'story/partitions.c', 'story/spans.c', 'story/story_lines.c',
  'story/tell.c', 'story/activity_words.c', 'story/recovery_steps.c')
reports_lib = static_library('muster-reports', html_frame_source, story_source,
  files('comparison.c', 'coverage_report.c', 'duration.c', 'export/edn.c', 'export/flat_words.c',
  'export/full_lines.c', 'export/mermaid.c', 'export/packet_file.c', 'export/perfetto.c',
  'export/redis_packets.c', 'github.c', 'html_report.c',
  'idle_entries.c', 'node_states.c', 'logs/wording.c', 'logs/excerpt.c', 'logs/log_lines.c',
  'logs/baseline_run.c',
  'json_report.c', 'json_text.c', 'junit.c', 'number_totals.c', 'numbers_table.c',
  'printable.c', 'readable.c', 'run_json.c', 'shown_path.c', 'sign_test.c', 'terminal.c',
  'export/program_packets.c', 'traffic/deliveries.c', 'traffic/payload_label.c',
  'viewer_data/record_choice.c', 'viewer_data/view_tables.c',
  'cobertura.c', 'config_coverage.c', 'xml_text.c', 'code/covered_sources.c',
  'code/line_coverage.c',
  'diff_runs.c', 'recordings.c', 'report_file.c'),
  include_directories: root_inc, c_args: [library_args, tuned_args],
  dependencies: [runner_dep, xxhash_dep, jansson_dep, zlib_dep])
reports_dep = declare_dependency(link_with: reports_lib, include_directories: root_inc,
  dependencies: [runner_dep, xxhash_dep, jansson_dep, zlib_dep])
