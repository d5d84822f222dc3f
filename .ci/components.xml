<?xml version="1.0" encoding="UTF-8"?>
<!-- Registers TestsLast.java with Maven. -->
<component-set>
    <components>
        <component>
            <role>org.apache.maven.lifecycle.internal.builder.Builder</role>
            <role-hint>tests-last</role-hint>
            <implementation>TestsLast</implementation>
            <requirements>
                <requirement>
                    <role>org.apache.maven.lifecycle.internal.builder.Builder</role>
                    <role-hint>multithreaded</role-hint>
                    <field-name>inDependencyOrder</field-name>
                </requirement>
                <requirement>
                    <role>org.apache.maven.lifecycle.internal.LifecycleModuleBuilder</role>
                    <field-name>modules</field-name>
                </requirement>
            </requirements>
        </component>
        <component>
            <role>org.apache.maven.execution.ProjectExecutionListener</role>
            <role-hint>tests-last</role-hint>
            <implementation>TestsLast$Pass</implementation>
        </component>
    </components>
</component-set>
