/** Connection factories defined by annotations. An application gets the class that names the resource adapter as its server does. */
package io.corduroy.servers.definitions;
