{
  "bomFormat": "CycloneDX",
  "specVersion": "1.5",
  "version": 1,
<#list dependencyMap as entry>
<#if entry.getKey().artifactId == "corduroy-cli">
  "metadata": {"component": {"type": "application", "name": "corduroy", "version": "${entry.getKey().version}"}},
</#if>
</#list>
  "components": [
<#list dependencyMap as entry>
<#assign library = entry.getKey()>
    {
      "type": "library",
      "group": "${library.groupId}",
      "name": "${library.artifactId}",
      "version": "${library.version}",
      "purl": "pkg:maven/${library.groupId}/${library.artifactId}@${library.version}",
      "licenses": [<#list entry.getValue() as name>{"license": {"name": "${name?json_string}"}}<#sep>, </#list>]
    }<#sep>,</#sep>
</#list>
  ]
}
