package io.corduroy.ra.wildfly;

import java.util.Hashtable;
import javax.naming.Context;
import javax.naming.Name;
import javax.naming.NamingException;
import javax.naming.spi.ObjectFactory;

/** Supplies {@code java:/ConnectionFactory}, which on WildFly has no pool and stays out of JTA transactions. */
public final class PlainConnectionFactory implements ObjectFactory {

    /** Called by WildFly. */
    public PlainConnectionFactory() {}

    @Override
    public Object getObjectInstance(Object binding, Name name, Context context, Hashtable<?, ?> environment)
            throws NamingException, ReflectiveOperationException {
        return Adapter.plainFactory();
    }
}
