Libraries in lib/corduroy.jar and ra/*.rar, with the licences that they declare.
LICENSE is the text of the Apache License 2.0. licenses/ has the other licences and the notices; see its README.txt.
Each library's source is published on Maven Central under the same coordinates.
<#list dependencyMap as entry>
<#assign library = entry.getKey()>
<#if library.groupId != "io.corduroy">

${library.groupId}:${library.artifactId}:${library.version} ${library.url!}
<#list library.licenses as license>
    ${license.name} ${license.url!}
</#list>
</#if>
</#list>
