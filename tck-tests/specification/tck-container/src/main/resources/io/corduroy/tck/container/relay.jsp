<%-- Calls a test in the EJB vehicle, which saves an application client per class. It responds as the JSP vehicle does. --%>
<%@ page session="false" import="java.io.*, java.util.*, javax.naming.*, com.sun.ts.lib.harness.*, com.sun.ts.lib.util.*,
        com.sun.ts.tests.common.vehicle.ejb.EJBVehicleRemote" %>
<%
    String bean = request.getQueryString();
    if (bean == null) {
        TestUtil.initJavaTest(); // all vehicles log to server.log from now on
        return;
    }
    ObjectInputStream in = new ObjectInputStream(request.getInputStream());
    Properties properties = (Properties) in.readObject();
    EJBVehicleRemote vehicle = InitialContext.doLookup(bean);
    vehicle.initialize((String[]) in.readObject(), properties);
    Status status = vehicle.runTest().toStatus();
%>
type=<%= status.getType() %>
reason=<%= status.getReason() %>
