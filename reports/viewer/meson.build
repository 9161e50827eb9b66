# SPDX-License-Identifier: Apache-2.0
# The viewer of reports: one script, bundled by esbuild, and with its frame a part of the program.
esbuild = find_program('esbuild', required: false)
if not esbuild.found()
  error('esbuild, which builds the viewer of reports, is missing: apt-get install esbuild')
endif
viewer_files = []
foreach name : ['address', 'align_runs', 'chart', 'compare_page', 'coverage_table', 'details',
    'draw_lanes', 'draw_marks', 'draw_spans', 'element', 'event_list', 'event_row', 'keyboard',
    'lane_layout', 'legend', 'overview', 'pen', 'pointer', 'report_data', 'run_index', 'run_page',
    'scene', 'search', 'settings_list', 'small_charts', 'suite_numbers', 'suite_page',
    'theme', 'time_text', 'time_window', 'viewer', 'draw_arrows', 'history_view', 'state_table',
    'campaign_search', 'code_page', 'config_coverage', 'cycle_diagram', 'fault_matrix',
    'latency_plot', 'message_details', 'run_tables', 'tab_panel', 'table_view', 'traffic',
    'long_list', 'row_list', 'run_context', 'scenario_state', 'terminal_text', 'compare_menu',
    'settings_reader']
  viewer_files += files(name + '.ts')
endforeach
viewer_script = custom_target('viewer', input: files('viewer.ts'), output: 'viewer.js',
  depend_files: viewer_files + files('tsconfig.json'),
  command: [esbuild, '@INPUT@', '--bundle', '--minify', '--format=iife', '--target=es2022',
    '--log-level=warning', '--outfile=@OUTPUT@'])
html_frame_source = custom_target('html-frame', output: 'html_frame.c',
  input: [files('frame.html', 'style.css'), viewer_script],
  command: [find_program('embed-page'), '@OUTPUT@', '@INPUT@'])
