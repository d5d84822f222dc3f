/** XA recovery support for TomEE. */
package io.corduroy.ra.tomee;
