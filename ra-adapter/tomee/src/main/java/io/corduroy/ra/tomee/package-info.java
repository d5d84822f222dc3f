/** Makes Corduroy the default provider of TomEE, and enables XA recovery there. */
package io.corduroy.ra.tomee;
