# SPDX-License-Identifier: Apache-2.0
"""muster's agent leaves the user's agents and class archives alone."""
import shutil
import subprocess

import pytest

from build_directory import ROOT

pytestmark = [pytest.mark.ci, pytest.mark.skipif(not shutil.which('javac'), reason='needs a JDK')]

AGENT = """
    package org.jacoco;
    import java.lang.instrument.*;
    public class Agent implements ClassFileTransformer {
        static byte[] file;
        public static void premain(String again, Instrumentation i) throws Exception {
            file = new java.io.FileInputStream("Counter.class").readAllBytes();
            i.addTransformer(new Agent(), again != null);
            if (again != null) i.retransformClasses(Class.forName("Counter"));
        }
        public byte[] transform(ClassLoader l, String name, Class<?> c,
                                java.security.ProtectionDomain d, byte[] bytes) {
            if ("Counter".equals(name))
                System.out.println(java.util.Arrays.equals(file, bytes) ? "original" : "rewritten");
            return null;
        }
    }"""


@pytest.fixture(scope='module')
def classes(tmp_path_factory):
    path = tmp_path_factory.mktemp('classes')
    shutil.copy(ROOT / 'tests/verdicts/races/Counter.java', path)
    (path / 'Agent.java').write_text(AGENT)
    (path / 'manifest').write_text('Premain-Class: org.jacoco.Agent\n'
                                   'Can-Retransform-Classes: true\n')
    subprocess.run('javac -d . *.java && jar cfm app.jar manifest org Counter.class', shell=True,
                   cwd=path, check=True)
    return path


@pytest.mark.parametrize('option, sightings', [('', 1), ('=retransform', 2)])
def test_another_agent_sees_the_original_class_and_stalls_work(project, classes, option, sightings):
    shutil.copytree(classes, project.path, dirs_exist_ok=True)
    command = ['java', f'-javaagent:app.jar{option}', '-cp', 'app.jar', 'Counter']
    said = project.passes('test', '--seed', 1, '--', *command)
    assert said.count('original') == sightings and 'rewritten' not in said
    project.write('s.yaml', {
        'version': 2, 'duration': '9s', 'seeds': '1..30',
        'timeline': [{'at': '0s', 'stall': 'n1', 'places': 'random', 'by': '10ms'}],
        'cluster': {'process': 'command', 'nodes': 1, 'config': {'run': command, 'test': True}}})
    assert 'lost an update' in ' '.join(project.fails('run', 's.yaml', '--fail-fast').split())


@pytest.mark.parametrize('options', [
    '@options', '-XX:VMOptionsFile=options', '-XX:+RecordDynamicDumpInfo',
    '-XX:+IgnoreUnrecognizedVMOptions -XX:+AutoCreateSharedArchive -XX:SharedArchiveFile=a.jsa'])
def test_a_jvm_may_write_its_archive(project, classes, options):
    shutil.copy(classes / 'app.jar', project.path)
    project.write('options', '-XX:ArchiveClassesAtExit=a.jsa\n')
    command = ['java', *options.split(), '-cp', 'app.jar', 'Counter']
    project.write('s.yaml', {'version': 2, 'duration': '9s', 'seeds': 1, 'cluster': {
        'process': 'command', 'nodes': 1, 'config': {'run': command, 'test': True}}})
    assert 'has no stalls' in ' '.join(project.passes('run', 's.yaml', '--strict').split())
